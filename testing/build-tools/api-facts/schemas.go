package main

import (
	"go/ast"
	"reflect"
	"slices"
	"strconv"
	"strings"
)

const (
	meta       = "k8s.io/apimachinery/pkg/apis/meta/v1"
	extensions = "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
)

var basicTypes = map[string]string{
	"string": "s", "bool": "b", "int32": "i", "uint32": "i", "int64": "l", "uint64": "l", "float64": "d",
}

// The structs that have their own JSON encoding.
var specialTypes = map[typeName]string{
	{meta, "Time"}:      "T",
	{meta, "MicroTime"}: "M",
	{meta, "Duration"}:  "D",
	{meta, "FieldsV1"}:  "+",
	{"k8s.io/apimachinery/pkg/api/resource", "Quantity"}:   "Q",
	{"k8s.io/apimachinery/pkg/util/intstr", "IntOrString"}: "I",
	{"k8s.io/apimachinery/pkg/runtime", "RawExtension"}:    "+",
	{extensions, "JSON"}:                         "*",
	{extensions, "JSONSchemaPropsOrArray"}:       "*",
	{extensions, "JSONSchemaPropsOrBool"}:        "*",
	{extensions, "JSONSchemaPropsOrStringArray"}: "*",
}

// The types that the server reads or writes although swagger.json does not define them.
var unpublished = []string{
	"io.k8s.api.apidiscovery.v2.APIGroupDiscoveryList",
	"io.k8s.api.core.v1.NodeProxyOptions",
	"io.k8s.api.core.v1.PodAttachOptions",
	"io.k8s.api.core.v1.PodExecOptions",
	"io.k8s.api.core.v1.PodLogOptions",
	"io.k8s.api.core.v1.PodPortForwardOptions",
	"io.k8s.api.core.v1.PodProxyOptions",
	"io.k8s.api.core.v1.ServiceProxyOptions",
	"io.k8s.apimachinery.pkg.apis.meta.v1.CreateOptions",
	"io.k8s.apimachinery.pkg.apis.meta.v1.ListOptions",
	"io.k8s.apimachinery.pkg.apis.meta.v1.PatchOptions",
}

// table collects the lines of structs, by their names in OpenAPI.
type table struct {
	sources        *sources
	api            swagger
	structs, enums blocks
}

// schemaTables lists the structs of the stable and beta APIs with their fields, and the values of their enums.
func schemaTables(r *release) (structs, enums blocks) {
	t := table{sources: newSources(r), api: readSwagger(r), structs: blocks{}, enums: blocks{}}
	for _, name := range append(t.api.stableAndBetaTypes(), unpublished...) {
		t.add(parseTypeName(name))
	}
	return t.structs, t.enums
}

// add adds a struct and all structs that its fields refer to.
func (t *table) add(name typeName) {
	if _, isAdded := t.structs[name.String()]; isAdded || specialTypes[name.published()] != "" {
		return
	}
	// A struct can contain itself.
	t.structs[name.String()] = nil
	declared := t.sources.find(name)
	head := []string{"T", name.String()}
	if isAtomic(declared.doc) {
		head = append(head, "atomic")
	}
	head = append(head, t.api.kindFacts(name)...)
	t.structs[name.String()] = append([]string{strings.Join(head, " ")}, t.fields(name, declared, "", nil)...)
}

func isAtomic(doc *ast.CommentGroup) bool {
	return slices.Contains(append(markers(doc, "structType"), markers(doc, "mapType")...), "atomic")
}

// fields returns the lines of the fields that owner has from a struct: itself, or one that it embeds.
func (t *table) fields(owner typeName, declared declaration, numberPrefix string, embedded []string) []string {
	var lines []string
	for position, field := range declared.definition.(*ast.StructType).Fields.List {
		if field.Tag == nil {
			continue
		}
		tag := reflect.StructTag(strings.Trim(field.Tag.Value, "`"))
		options := strings.Split(tag.Get("json"), ",")
		name := options[0]
		number := numberPrefix + protobufNumber(tag, position)
		switch {
		case name == "-":
		case name != "":
			lines = append(lines, t.line(owner, declared, field, options, number, embedded))
			t.addEnum(owner.String()+"."+name, declared, field.Type)
		case declared.resolve(field.Type) != typeName{meta, "TypeMeta"}:
			inner := t.sources.find(declared.resolve(field.Type))
			lines = append(lines, t.fields(owner, inner, number+".", append(slices.Clone(embedded), inner.name))...)
		case t.api.defines(owner):
			// Protobuf carries these two outside the message.
			lines = append(lines, "kind\ts\t0", "apiVersion\ts\t0")
		}
	}
	return lines
}

// protobufNumber numbers the fields of a struct without a protobuf encoding by their positions.
func protobufNumber(tag reflect.StructTag, position int) string {
	if parts := strings.Split(tag.Get("protobuf"), ","); len(parts) > 1 {
		return parts[1]
	}
	return strconv.Itoa(position + 1)
}

func (t *table) line(
	owner typeName, declared declaration, field *ast.Field, options []string, number string, embedded []string,
) string {
	name := options[0]
	fieldType := t.typeOf(declared, field.Type)
	if t.isSliceInMessage(declared, field.Type) {
		number += ".1"
	}
	words := []string{name, fieldType, number}
	add := func(prefix string, values ...string) {
		if text := strings.Join(values, ","); text != "" {
			words = append(words, prefix+text)
		}
	}
	if t.api.requires(owner, name) {
		words = append(words, "!")
	}
	add("", presence(field.Type, fieldType, options[1:]))
	add("lt=", first(markers(field.Doc, "listType")))
	add("lk=", markers(field.Doc, "listMapKey")...)
	if isAtomic(field.Doc) {
		words = append(words, "mt")
	}
	if slices.Contains(markers(field.Doc, "structType"), "granular") {
		words = append(words, "gr")
	}
	add("ps=", first(markers(field.Doc, "patchStrategy")))
	add("pk=", first(markers(field.Doc, "patchMergeKey")))
	add("de=", t.defaultValue(declared, first(markers(field.Doc, "default"))))
	add("em=", strings.Join(embedded, "."))
	return strings.Join(words, "\t")
}

func first(values []string) string {
	if len(values) == 0 {
		return ""
	}
	return values[0]
}

// defaultValue resolves the form ref(Constant).
func (t *table) defaultValue(declared declaration, marker string) string {
	if constant, isReference := strings.CutPrefix(marker, "ref("); isReference {
		return t.sources.constants[typeName{declared.pkg, strings.TrimSuffix(constant, ")")}]
	}
	return marker
}

// presence returns the letter that states when encoding/json writes a field.
func presence(goType ast.Expr, fieldType string, options []string) string {
	_, isPointer := goType.(*ast.StarExpr)
	isStruct := strings.ContainsAny(fieldType[:1], "=TMDQI+*")
	isOmitted := slices.Contains(options, "omitzero") || slices.Contains(options, "omitempty") && (isPointer || !isStruct)
	switch {
	case isPointer && isOmitted:
		return "p"
	case isPointer:
		return "n"
	case isOmitted:
		return ""
	}
	return "a"
}

// typeOf returns the table's notation of a type, and adds the structs in it.
func (t *table) typeOf(declared declaration, expression ast.Expr) string {
	switch e := expression.(type) {
	case *ast.StarExpr:
		return t.typeOf(declared, e.X)
	case *ast.MapType:
		return "{}" + t.typeOf(declared, e.Value)
	case *ast.ArrayType:
		if item, isName := e.Elt.(*ast.Ident); isName && item.Name == "byte" {
			return "B"
		}
		return "[]" + t.typeOf(declared, e.Elt)
	}
	name := declared.resolve(expression)
	if letter := basicTypes[name.name] + specialTypes[name.published()]; letter != "" {
		return letter
	}
	named := t.sources.find(name)
	if _, isStruct := named.definition.(*ast.StructType); !isStruct {
		return t.typeOf(named, named.definition)
	}
	t.add(named.typeName)
	return "=" + named.String()
}

// isSliceInMessage reports whether a type is a named slice that protobuf encodes as a message around its items.
func (t *table) isSliceInMessage(declared declaration, expression ast.Expr) bool {
	name, isName := expression.(*ast.Ident)
	if !isName || basicTypes[name.Name] != "" {
		return false
	}
	return slices.Contains(markers(t.sources.find(declared.resolve(name)).doc, "protobuf.nullable"), "true")
}
