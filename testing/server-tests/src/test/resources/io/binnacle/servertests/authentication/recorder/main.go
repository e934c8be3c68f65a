// Recorder prints, as JSON, what kube-apiserver says of the AuthenticationConfigurations in a file. Run it in a module that
// requires k8s.io/apiserver, such as compatibility/go/controlplane:
//
//	go run /path/to/recorder/main.go /path/to/configurations.yaml > configurations.json
package main

import (
	"encoding/json"
	"os"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apiserver/pkg/apis/apiserver"
	"k8s.io/apiserver/pkg/apis/apiserver/install"
	"k8s.io/apiserver/pkg/apis/apiserver/validation"
	"k8s.io/apiserver/pkg/authentication/cel"
)

func main() {
	scheme := runtime.NewScheme()
	install.Install(scheme)
	decoder := serializer.NewCodecFactory(scheme, serializer.EnableStrict).UniversalDecoder()
	data, err := os.ReadFile(os.Args[1])
	if err != nil {
		panic(err)
	}
	var answers []string
	for _, document := range strings.Split(string(data), "\n---\n") {
		object, err := runtime.Decode(decoder, []byte(document))
		if err != nil {
			panic(err)
		}
		issuers := []string{"https://here"}
		answer := "ok"
		if err := validation.ValidateAuthenticationConfiguration(
			cel.NewDefaultCompiler(), object.(*apiserver.AuthenticationConfiguration), issuers).ToAggregate(); err != nil {
			answer = err.Error()
		}
		answers = append(answers, answer)
	}
	encoder := json.NewEncoder(os.Stdout)
	encoder.SetEscapeHTML(false)
	encoder.SetIndent("", "  ")
	if err := encoder.Encode(answers); err != nil {
		panic(err)
	}
}
