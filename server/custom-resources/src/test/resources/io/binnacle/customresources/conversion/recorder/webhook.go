package main

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"io"
	"log"
	"math/big"
	"net"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"time"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/conversion"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apiserver/pkg/util/webhook"
)

// What an error says of the moment, and of how it looked for an authority.
var variable = regexp.MustCompile(`: current time .*| \(possibly because of .*\)`)

// Converts the objects of a row by upstream's converter, with a webhook that answers what the row says.
func convert(r row) (row, error) {
	answers := row{}
	calls := 0
	uid := ""
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
		calls++
		uid = answer(w, request, r, answers)
	}))
	server.Config.ErrorLog = log.New(io.Discard, "", 0)
	authority, certificate, err := certificates(text(r, "certificate"))
	if err != nil {
		return nil, err
	}
	server.TLS = &tls.Config{Certificates: []tls.Certificate{certificate}}
	switch text(r, "connection") {
	case "plain":
		server.Start()
	default:
		server.StartTLS()
	}
	defer server.Close()
	address := server.Listener.Addr().String()

	converter, err := converter(r, "https://"+address+"/convert", authority)
	if err != nil {
		return nil, err
	}
	in, err := input(r)
	if err != nil {
		return nil, err
	}
	to, err := schema.ParseGroupVersion(text(r, "to"))
	if err != nil {
		return nil, err
	}
	out, err := converter.ConvertToVersion(in, to)
	if err != nil {
		message := strings.ReplaceAll(err.Error(), address, "ADDRESS")
		if uid != "" {
			message = strings.ReplaceAll(message, uid, "UID")
		}
		answers["error"] = variable.ReplaceAllString(message, "")
	} else {
		answers["converted"] = output(out)
	}
	if calls != 1 {
		answers["calls"] = calls
	}
	return answers, nil
}

func text(r row, name string) string {
	value, _ := r[name].(string)
	return value
}

func answer(w http.ResponseWriter, request *http.Request, r row, answers row) string {
	body, _ := io.ReadAll(request.Body)
	var review map[string]any
	if err := json.Unmarshal(body, &review); err != nil {
		panic(err)
	}
	sent := review["request"].(map[string]any)
	uid := sent["uid"].(string)
	sent["uid"] = "UID"
	answers["sent"] = review
	switch text(r, "connection") {
	case "closed":
		panic(http.ErrAbortHandler)
	case "cut":
		_, _ = io.WriteString(w, "{")
		_ = http.NewResponseController(w).Flush()
		panic(http.ErrAbortHandler)
	}
	w.Header().Set("Content-Type", "application/json")
	if headers, ok := r["headers"].(map[string]any); ok {
		for name, value := range headers {
			w.Header().Set(name, value.(string))
		}
	}
	if status, ok := r["status"].(float64); ok {
		w.WriteHeader(int(status))
	}
	answer := text(r, "text")
	if value, ok := r["answer"]; ok {
		answer = marshal(value)
	}
	_, _ = io.WriteString(w, strings.ReplaceAll(answer, "UID", uid))
	return uid
}

func converter(r row, url string, authority []byte) (runtime.ObjectConvertor, error) {
	factory, err := conversion.NewCRConverterFactory(webhook.NewDefaultServiceResolver(), nil)
	if err != nil {
		return nil, err
	}
	reviews := []string{"v1"}
	if given, ok := r["reviews"].([]any); ok {
		reviews = nil
		for _, version := range given {
			reviews = append(reviews, version.(string))
		}
	}
	definition := &apiextensionsv1.CustomResourceDefinition{
		ObjectMeta: metav1.ObjectMeta{Name: "widgets.example.com"},
		Spec: apiextensionsv1.CustomResourceDefinitionSpec{
			Group:    "example.com",
			Versions: []apiextensionsv1.CustomResourceDefinitionVersion{{Name: "v1"}, {Name: "v2"}, {Name: "v3"}},
			Conversion: &apiextensionsv1.CustomResourceConversion{
				Strategy: apiextensionsv1.WebhookConverter,
				Webhook: &apiextensionsv1.WebhookConversion{
					ClientConfig:             &apiextensionsv1.WebhookClientConfig{URL: &url, CABundle: authority},
					ConversionReviewVersions: reviews,
				},
			},
		},
	}
	if len(reviews) == 0 {
		definition.Spec.Conversion = &apiextensionsv1.CustomResourceConversion{Strategy: apiextensionsv1.NoneConverter}
	}
	_, unsafe, err := factory.NewConverter(definition)
	return unsafe, err
}

// One object is converted by itself, several as a list that has their type.
func input(r row) (runtime.Object, error) {
	items := []unstructured.Unstructured{}
	for _, object := range r["objects"].([]any) {
		items = append(items, unstructured.Unstructured{Object: runtime.DeepCopyJSON(object.(map[string]any))})
	}
	if len(items) == 1 {
		return &items[0], nil
	}
	list := &unstructured.UnstructuredList{Items: items}
	list.SetAPIVersion(items[0].GetAPIVersion())
	list.SetKind(items[0].GetKind())
	return list, nil
}

func output(out runtime.Object) []any {
	if list, ok := out.(*unstructured.UnstructuredList); ok {
		objects := []any{}
		for _, item := range list.Items {
			objects = append(objects, item.Object)
		}
		return objects
	}
	return []any{out.(*unstructured.Unstructured).Object}
}

// Makes a certificate for 127.0.0.1, and the bundle that the webhook's configuration has.
func certificates(kind string) ([]byte, tls.Certificate, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, tls.Certificate{}, err
	}
	template := &x509.Certificate{
		SerialNumber:          big.NewInt(1),
		Subject:               pkix.Name{CommonName: "webhook"},
		NotBefore:             time.Now().Add(-48 * time.Hour),
		NotAfter:              time.Now().Add(48 * time.Hour),
		IsCA:                  true,
		BasicConstraintsValid: true,
		IPAddresses:           []net.IP{net.IPv4(127, 0, 0, 1)},
	}
	switch kind {
	case "names":
		template.IPAddresses = nil
		template.DNSNames = []string{"a.example", "b.example"}
	case "addresses":
		template.IPAddresses = []net.IP{net.IPv4(127, 0, 0, 2), net.IPv6loopback}
	case "expired":
		template.NotAfter = time.Now().Add(-24 * time.Hour)
	}
	der, err := x509.CreateCertificate(rand.Reader, template, template, &key.PublicKey, key)
	if err != nil {
		return nil, tls.Certificate{}, err
	}
	if kind == "untrusted" {
		other, _, err := certificates("")
		return other, tls.Certificate{Certificate: [][]byte{der}, PrivateKey: key}, err
	}
	if kind != "" && kind != "names" && kind != "addresses" && kind != "expired" {
		return nil, tls.Certificate{}, fmt.Errorf("unknown certificate %q", kind)
	}
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}), tls.Certificate{Certificate: [][]byte{der}, PrivateKey: key}, nil
}
