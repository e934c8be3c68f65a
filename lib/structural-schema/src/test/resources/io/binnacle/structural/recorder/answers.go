package main

import (
	"context"
	"encoding/json"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	structuralschema "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/objectmeta"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/pruning"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/validation"
	"k8s.io/apiextensions-apiserver/pkg/controller/openapi/builder"
	"k8s.io/apiextensions-apiserver/pkg/registry/customresource"
	"k8s.io/apiextensions-apiserver/pkg/registry/customresource/tableconvertor"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/managedfields"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/apiserver/pkg/warning"
	"k8s.io/kube-openapi/pkg/handler"
	"k8s.io/kube-openapi/pkg/validation/strfmt"
)

var widgets = schema.GroupVersionKind{Group: "example.com", Version: "v1", Kind: "Widget"}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// into converts a value to another type by way of JSON.
func into[T any](value any) T {
	var result T
	if err := utiljson.Unmarshal(must(json.Marshal(value)), &result); err != nil {
		panic(err)
	}
	return result
}

// object completes the object of a row: what all rows have is left out of them.
func object(value any) map[string]any {
	result := into[map[string]any](value)
	metadata := map[string]any{"name": "one", "namespace": "default", "resourceVersion": "1"}
	for name, member := range map[string]any{"apiVersion": "example.com/v1", "kind": "Widget", "metadata": metadata} {
		if _, ok := result[name]; !ok {
			result[name] = member
		}
	}
	return result
}

func internalSchema(t *table, r row) *apiextensions.JSONSchemaProps {
	props := into[apiextensionsv1.JSONSchemaProps](t.Schemas[r["schema"].(string)])
	internal := &apiextensions.JSONSchemaProps{}
	if err := apiextensionsv1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(&props, internal, nil); err != nil {
		panic(err)
	}
	return internal
}

func structural(t *table, r row) *structuralschema.Structural {
	s := must(structuralschema.NewStructural(internalSchema(t, r))).DeepCopy()
	if r["preserve"] == nil {
		if err := defaulting.PruneDefaults(s); err != nil {
			panic(err)
		}
	}
	return s
}

// coerce does what unstructuredSchemaCoercer of the handler of custom resources does.
func coerce(u map[string]any, s *structuralschema.Structural, preserve, stored bool) ([]string, error) {
	kind, apiVersion := u["kind"], u["apiVersion"]
	meta, found, unknown, err := objectmeta.GetObjectMetaWithOptions(u, objectmeta.ObjectMetaOptions{
		DropMalformedFields: stored, ReturnUnknownFieldPaths: !stored,
	})
	if err != nil {
		return nil, err
	}
	if !preserve {
		unknown = append(unknown, pruning.PruneWithOptions(u, s, true,
			structuralschema.UnknownFieldPathOptions{TrackUnknownFieldPaths: !stored})...)
		defaulting.PruneNonNullableNullsWithoutDefaults(u, s)
	}
	fieldErr, paths := objectmeta.CoerceWithOptions(nil, u, s, false, objectmeta.CoerceOptions{
		DropInvalidFields: stored, ReturnUnknownFieldPaths: !stored,
	})
	if fieldErr != nil {
		return nil, fieldErr
	}
	if stored && meta.Generation == 0 {
		meta.Generation = 1
	}
	u["kind"], u["apiVersion"] = kind, apiVersion
	if found {
		if err := objectmeta.SetObjectMeta(u, meta); err != nil {
			return nil, err
		}
	}
	return append(unknown, paths...), nil
}

func decode(t *table, r row) row {
	s := structural(t, r)
	answers := row{}
	u := object(r["object"])
	if unknown, err := coerce(u, s, r["preserve"] != nil, false); err != nil {
		answers["error"] = err.Error()
	} else {
		answers["decoded"] = into[any](u)
		if len(unknown) > 0 {
			answers["unknown"] = unknown
		}
		defaulting.Default(u, s)
		if !reflect.DeepEqual(into[any](u), answers["decoded"]) {
			answers["defaulted"] = into[any](u)
		}
	}
	stored := object(r["object"])
	if _, err := coerce(stored, s, r["preserve"] != nil, true); err != nil {
		panic(err)
	}
	defaulting.Default(stored, s)
	answers["stored"] = stored
	return answers
}

func messages(errs field.ErrorList) []string {
	result := []string{}
	for _, err := range errs {
		result = append(result, string(err.Type)+" "+err.Error())
	}
	slices.Sort(result)
	return result
}

func validate(t *table, r row) row {
	internal := internalSchema(t, r)
	validator, _, err := validation.NewSchemaValidator(internal)
	if err != nil {
		panic(err)
	}
	var statusValidator validation.SchemaValidator
	if status, ok := internal.Properties["status"]; ok {
		statusValidator, _, err = validation.NewSchemaValidator(&status)
		if err != nil {
			panic(err)
		}
	}
	var scale *apiextensions.CustomResourceSubresourceScale
	if r["scale"] != nil {
		scale = &apiextensions.CustomResourceSubresourceScale{}
		given := into[apiextensionsv1.CustomResourceSubresourceScale](r["scale"])
		if err := apiextensionsv1.Convert_v1_CustomResourceSubresourceScale_To_apiextensions_CustomResourceSubresourceScale(&given, scale, nil); err != nil {
			panic(err)
		}
	}
	strategy := customresource.NewStrategy(nil, true, widgets, validator, statusValidator, structural(t, r),
		&apiextensions.CustomResourceSubresourceStatus{}, scale, nil)
	warnings := &recordedWarnings{}
	ctx := warning.WithWarningRecorder(context.Background(), warnings)
	u := &unstructured.Unstructured{Object: object(r["object"])}
	if r["old"] == nil {
		return row{"errors": messages(strategy.Validate(ctx, u))}
	}
	old := &unstructured.Unstructured{Object: object(r["old"])}
	if r["status"] != nil {
		return warnings.beside(messages(customresource.NewStatusStrategy(strategy).ValidateUpdate(ctx, u, old)))
	}
	return warnings.beside(messages(strategy.ValidateUpdate(ctx, u, old)))
}

type recordedWarnings []string

func (w *recordedWarnings) AddWarning(_, text string) {
	*w = append(*w, text)
}

func (w *recordedWarnings) beside(errors []string) row {
	if len(*w) == 0 {
		return row{"errors": errors}
	}
	slices.Sort(*w)
	return row{"errors": errors, "warnings": *w}
}

func prepare(_ *table, r row) row {
	var status *apiextensions.CustomResourceSubresourceStatus
	if r["withStatus"] != nil {
		status = &apiextensions.CustomResourceSubresourceStatus{}
	}
	strategy := customresource.NewStrategy(nil, true, widgets, nil, nil, nil, status, nil, nil)
	ctx := context.Background()
	u := &unstructured.Unstructured{Object: object(r["object"])}
	switch {
	case r["old"] == nil:
		strategy.PrepareForCreate(ctx, u)
	case r["subresource"] == nil:
		strategy.PrepareForUpdate(ctx, u, &unstructured.Unstructured{Object: object(r["old"])})
	default:
		customresource.NewStatusStrategy(strategy).PrepareForUpdate(ctx, u,
			&unstructured.Unstructured{Object: object(r["old"])})
	}
	return row{"prepared": u.Object, "warnings": append([]string{}, strategy.WarningsOnCreate(ctx, u)...)}
}

func defaults(t *table, r row) row {
	s := must(structuralschema.NewStructural(internalSchema(t, r)))
	errs := must(defaulting.ValidateDefaults(context.Background(), field.NewPath("schema"), s, true, true))
	return row{"errors": messages(errs)}
}

func columns(_ *table, r row) row {
	convertor, _ := tableconvertor.New(into[[]apiextensionsv1.CustomResourceColumnDefinition](r["columns"]))
	u := &unstructured.Unstructured{Object: object(r["object"])}
	result := must(convertor.ConvertToTable(context.Background(), u, nil))
	return row{"cells": into[any](result.Rows[0].Cells), "headers": into[any](result.ColumnDefinitions[1:])}
}

func definition(t *table, r row) *apiextensionsv1.CustomResourceDefinition {
	props := into[apiextensionsv1.JSONSchemaProps](t.Schemas[r["schema"].(string)])
	version := apiextensionsv1.CustomResourceDefinitionVersion{
		Name: "v1", Served: true, Storage: true,
		Schema: &apiextensionsv1.CustomResourceValidation{OpenAPIV3Schema: &props},
	}
	if r["selectable"] != nil {
		version.SelectableFields = into[[]apiextensionsv1.SelectableField](r["selectable"])
	}
	return &apiextensionsv1.CustomResourceDefinition{
		Spec: apiextensionsv1.CustomResourceDefinitionSpec{
			Group: widgets.Group, Scope: apiextensionsv1.NamespaceScoped, PreserveUnknownFields: r["preserve"] != nil,
			Names: apiextensionsv1.CustomResourceDefinitionNames{
				Plural: "widgets", Singular: "widget", Kind: "Widget", ListKind: "WidgetList",
			},
			Versions: []apiextensionsv1.CustomResourceDefinitionVersion{version},
		},
	}
}

// same converts objects to the version that they have.
type same struct{}

func (same) Convert(in, out, context any) error { return nil }

func (same) ConvertToVersion(in runtime.Object, _ runtime.GroupVersioner) (runtime.Object, error) {
	return in, nil
}

func (same) ConvertFieldLabel(_ schema.GroupVersionKind, label, value string) (string, string, error) {
	return label, value, nil
}

func (same) Default(runtime.Object) {}

func (same) New(kind schema.GroupVersionKind) (runtime.Object, error) {
	u := &unstructured.Unstructured{}
	u.SetGroupVersionKind(kind)
	return u, nil
}

func managers(t *table, r row) row {
	crd := definition(t, r)
	models := must(builder.BuildOpenAPIV3(crd, "v1", builder.Options{})).Components.Schemas
	converter := must(managedfields.NewTypeConverter(models, crd.Spec.PreserveUnknownFields))
	manager := must(managedfields.NewDefaultCRDFieldManager(converter, same{}, same{}, same{}, widgets,
		widgets.GroupVersion(), "", nil))
	var live runtime.Object = must(same{}.New(widgets))
	if r["live"] != nil {
		given := &unstructured.Unstructured{Object: object(r["live"])}
		live = manager.UpdateNoErrors(live, given, "before")
	}
	applied := &unstructured.Unstructured{Object: object(r["object"])}
	result, err := manager.Apply(live, applied, "applier", true)
	if err != nil {
		return row{"error": err.Error()}
	}
	u := result.(*unstructured.Unstructured)
	fields := row{}
	for _, entry := range u.GetManagedFields() {
		fields[entry.Manager] = into[any](entry.FieldsV1)
	}
	u.SetManagedFields(nil)
	return row{"applied": u.Object["spec"], "fields": fields}
}

func openAPI(t *table, r row) row {
	crd := definition(t, r)
	v2 := must(builder.BuildOpenAPIV2(crd, "v1", builder.Options{V2: true, IncludeSelectableFields: true}))
	v3 := must(builder.BuildOpenAPIV3(crd, "v1", builder.Options{IncludeSelectableFields: true}))
	definitions := handler.PruneDefaults(v2.Definitions)
	return row{
		"v2":     into[any](definitions["com.example.v1.Widget"]),
		"v2List": into[any](definitions["com.example.v1.WidgetList"]),
		"v3":     into[any](v3.Components.Schemas["com.example.v1.Widget"]),
		"v3List": into[any](v3.Components.Schemas["com.example.v1.WidgetList"]),
	}
}

func operations(_ *table, r row) row {
	crd := into[apiextensionsv1.CustomResourceDefinition](r["definition"])
	v2 := must(builder.BuildOpenAPIV2(&crd, "v1", builder.Options{V2: true}))
	v3 := must(builder.BuildOpenAPIV3(&crd, "v1", builder.Options{}))
	return row{
		"v2": withParameterNames(into[any](v2.Paths)),
		"v3": withParameterNames(into[any](v3.Paths)),
	}
}

// withParameterNames replaces parameters by their names, as their descriptions are long.
func withParameterNames(value any) any {
	switch v := value.(type) {
	case []any:
		for i := range v {
			v[i] = withParameterNames(v[i])
		}
	case map[string]any:
		for name, member := range v {
			v[name] = withParameterNames(member)
		}
		reference, _ := v["$ref"].(string)
		if name, ok := strings.CutPrefix(reference, "#/parameters/"); ok {
			return name[:len(name)-len("-12345678")]
		}
		if v["in"] != nil && v["in"] != "body" {
			return v["name"]
		}
	}
	return value
}

func format(_ *table, r row) row {
	return row{"valid": strfmt.Default.Validates(r["format"].(string), r["text"].(string))}
}
