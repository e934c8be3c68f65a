package main

import (
	"reflect"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/version"
	"k8s.io/kube-openapi/pkg/common"
	"k8s.io/kube-openapi/pkg/util"
	"k8s.io/kube-openapi/pkg/validation/spec"
)

// definitions returns a schema for each type of the API. Generated ones would describe the fields, too.
func definitions(scheme *runtime.Scheme) common.GetOpenAPIDefinitions {
	return func(common.ReferenceCallback) map[string]common.OpenAPIDefinition {
		all := map[string]common.OpenAPIDefinition{}
		add := func(object any) {
			all[util.GetCanonicalTypeName(object)] = common.OpenAPIDefinition{
				Schema: spec.Schema{SchemaProps: spec.SchemaProps{Type: []string{"object"}}},
			}
		}
		for _, known := range scheme.AllKnownTypes() {
			add(reflect.New(known).Interface())
		}
		add(&metav1.Patch{})
		add(&version.Info{})
		return all
	}
}
