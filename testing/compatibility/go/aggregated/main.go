// Command aggregated is the server of an aggregated API, made with the library that such servers are made with. It
// serves metrics.k8s.io from memory: what clients create there is what "kubectl top" shows. It asks the API server
// whose kubeconfig it is given who its clients are and what they may do.
package main

import (
	"context"
	"flag"
	"fmt"
	"log"
	"net"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apiserver/pkg/endpoints/openapi"
	"k8s.io/apiserver/pkg/registry/rest"
	"k8s.io/apiserver/pkg/server"
	"k8s.io/apiserver/pkg/server/options"
	"k8s.io/apiserver/pkg/util/compatibility"
	"k8s.io/metrics/pkg/apis/metrics"
	"k8s.io/metrics/pkg/apis/metrics/install"
)

func main() {
	kubeconfig := flag.String("kubeconfig", "", "the API server that passes requests on")
	flag.Parse()
	if err := serve(context.Background(), *kubeconfig); err != nil {
		log.Fatal(err)
	}
}

func serve(ctx context.Context, kubeconfig string) error {
	scheme := runtime.NewScheme()
	install.Install(scheme)
	metav1.AddToGroupVersion(scheme, metav1.Unversioned)
	codecs := serializer.NewCodecFactory(scheme)
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	config, err := configure(scheme, codecs, listener, kubeconfig)
	if err != nil {
		return err
	}
	aggregated, err := config.Complete().New("aggregated", server.NewEmptyDelegate())
	if err != nil {
		return err
	}
	group := server.NewDefaultAPIGroupInfo(metrics.GroupName, scheme, runtime.NewParameterCodec(scheme), codecs)
	group.VersionedResourcesStorageMap["v1beta1"] = map[string]rest.Storage{
		"nodes": newStore("nodes", "node", false, &metrics.NodeMetrics{}, &metrics.NodeMetricsList{}),
		"pods":  newStore("pods", "pod", true, &metrics.PodMetrics{}, &metrics.PodMetricsList{}),
	}
	if err := aggregated.InstallAPIGroup(&group); err != nil {
		return err
	}
	fmt.Printf("aggregated %d\n", listener.Addr().(*net.TCPAddr).Port)
	return aggregated.PrepareRun().RunWithContext(ctx)
}

func configure(
	scheme *runtime.Scheme, codecs serializer.CodecFactory, listener net.Listener, kubeconfig string,
) (*server.RecommendedConfig, error) {
	config := server.NewRecommendedConfig(codecs)
	config.EffectiveVersion = compatibility.DefaultBuildEffectiveVersion()
	names := openapi.NewDefinitionNamer(scheme)
	config.OpenAPIConfig = server.DefaultOpenAPIConfig(definitions(scheme), names)
	config.OpenAPIV3Config = server.DefaultOpenAPIV3Config(definitions(scheme), names)

	serving := options.NewSecureServingOptions().WithLoopback()
	serving.Listener = listener
	serving.ServerCert.CertDirectory = ""
	if err := serving.MaybeDefaultWithSelfSignedCerts("localhost", nil, []net.IP{net.IPv4(127, 0, 0, 1)}); err != nil {
		return nil, err
	}
	if err := serving.ApplyTo(&config.SecureServing, &config.LoopbackClientConfig); err != nil {
		return nil, err
	}
	authentication := options.NewDelegatingAuthenticationOptions()
	authentication.RemoteKubeConfigFile = kubeconfig
	if err := authentication.ApplyTo(&config.Authentication, config.SecureServing, config.OpenAPIConfig); err != nil {
		return nil, err
	}
	authorization := options.NewDelegatingAuthorizationOptions()
	authorization.RemoteKubeConfigFile = kubeconfig
	return config, authorization.ApplyTo(&config.Authorization)
}
