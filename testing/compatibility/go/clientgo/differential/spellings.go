package main

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/kubernetes/scheme"
)

// oneAbsentFieldIn is how rarely an absent field is written out. A pod template has about a hundred.
const oneAbsentFieldIn = 30

// respell writes an object as Terraform, Helm or a typed client might. It follows the schema of the kind, adds absent
// fields with null or their zero value, and changes the notation of quantities.
func respell(random *rand.Rand, kindName string, o object) {
	if kinds[kindName].apiVersion == customAPI {
		return
	}
	typed := must(scheme.Scheme.New(schema.FromAPIVersionAndKind(kinds[kindName].apiVersion, kindName)))
	respellValue(random, reflect.TypeOf(typed), o)
}

func respellValue(random *rand.Rand, t reflect.Type, value any) any {
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	if t == reflect.TypeFor[resource.Quantity]() && value != nil && random.IntN(3) == 0 {
		quantity := resource.MustParse(fmt.Sprint(value))
		return quantity.AsDec().String()
	}
	if t == reflect.TypeFor[runtime.RawExtension]() {
		return value
	}
	switch value := value.(type) {
	case []any:
		for i := range value {
			value[i] = respellValue(random, t.Elem(), value[i])
		}
	case object:
		if t.Kind() == reflect.Struct {
			respellFields(random, t, value)
			break
		}
		for _, name := range slices.Sorted(maps.Keys(value)) {
			value[name] = respellValue(random, t.Elem(), value[name])
		}
	}
	return value
}

func respellFields(random *rand.Rand, t reflect.Type, o object) {
	for field := range t.Fields() {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		value, present := o[name]
		switch {
		case name == "" && field.Anonymous:
			respellFields(random, field.Type, o)
		case present:
			o[name] = respellValue(random, field.Type, value)
		case name != "" && random.IntN(oneAbsentFieldIn) == 0:
			o[name] = []any{nil, zeroOf(field.Type), zeroOf(field.Type)}[random.IntN(3)]
		}
	}
}

func zeroOf(t reflect.Type) any {
	switch t.Kind() {
	case reflect.Pointer:
		return zeroOf(t.Elem())
	case reflect.Struct, reflect.Map:
		return object{}
	case reflect.Slice:
		return []any{}
	}
	return reflect.Zero(t).Interface()
}
