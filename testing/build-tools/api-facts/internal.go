package main

import (
	"cmp"
	"go/ast"
	"log"
	"path"
	"reflect"
	"regexp"
	"strings"
)

// The constants of this enum name the structs that error messages print.
const printedStructsFile = repository + "server/apis/src/main/java/io/binnacle/apis/validation/GoStruct.java"

// The notation of the types whose zero value is not null, by their letters in the table of schemas.
var zeroValues = map[string]string{"s": "string", "b": "bool", "i": "int", "l": "int", "I": "int", "Q": "quantity"}

// internalTable collects the structs of kube-apiserver's internal API version.
type internalTable struct {
	sources *sources
	structs blocks
}

// internalStructs lists the printed structs and those in them, with the Go name, JSON name and type of each field.
func internalStructs(r *release) blocks {
	t := internalTable{newSources(r), blocks{}}
	for _, match := range regexp.MustCompile(`\("(\w+)\.(\w+)"\)`).FindAllStringSubmatch(readFile(printedStructsFile), -1) {
		internal, _ := packagesOf(match[1])
		t.add(t.sources.find(typeName{internal, match[2]}))
	}
	return t.structs
}

// packagesOf returns the package of a group's internal types, and the directory of its API versions.
func packagesOf(group string) (internal, versions string) {
	if group == "apiextensions" {
		return path.Dir(extensions), path.Dir(extensions)
	}
	return "k8s.io/kubernetes/pkg/apis/" + group, "k8s.io/api/" + group
}

// add adds a struct, and returns its name in the table.
func (t *internalTable) add(declared declaration) string {
	name := path.Base(declared.pkg) + "." + declared.name
	if _, isAdded := t.structs[name]; !isAdded {
		// A struct can contain itself.
		t.structs[name] = nil
		t.structs[name] = append([]string{"T " + name}, t.fields(declared)...)
	}
	return name
}

func (t *internalTable) fields(declared declaration) []string {
	var lines []string
	for _, field := range declared.definition.(*ast.StructType).Fields.List {
		switch {
		case field.Tag != nil:
			log.Fatalf("%s has a field with a tag, which can change how Go prints it", declared.typeName)
		case len(field.Names) > 0:
			name := field.Names[0].Name
			lines = append(lines, name+"\t"+t.jsonName(declared.typeName, name)+"\t"+t.typeOf(declared, field.Type))
		case declared.resolve(field.Type) == typeName{meta, "ObjectMeta"}:
			lines = append(lines, "ObjectMeta\tmetadata\tinline")
		case declared.resolve(field.Type) != typeName{meta, "TypeMeta"}:
			lines = append(lines, t.fields(t.sources.find(declared.resolve(field.Type)))...)
		}
	}
	return lines
}

// jsonName returns the name of an internal field in the most stable API version that has it.
func (t *internalTable) jsonName(owner typeName, goName string) string {
	_, versions := packagesOf(path.Base(owner.pkg))
	for _, version := range []string{"v1", "v1beta1", "v1alpha1"} {
		t.sources.parsePackage(versions + "/" + version)
		declared := t.sources.types[typeName{versions + "/" + version, owner.name}]
		if declared.isAlias {
			declared = t.sources.find(declared.typeName)
		}
		served, exists := declared.definition.(*ast.StructType)
		if !exists {
			continue
		}
		for _, field := range served.Fields.List {
			if len(field.Names) > 0 && field.Names[0].Name == goName {
				name, _, _ := strings.Cut(reflect.StructTag(strings.Trim(field.Tag.Value, "`")).Get("json"), ",")
				return cmp.Or(name, goName)
			}
		}
	}
	// Before 1.37, this struct has some fields of the pod's spec.
	if owner.name == "PodSecurityContext" {
		return t.jsonName(typeName{owner.pkg, "PodSpec"}, goName)
	}
	log.Fatalf("no API version has the field %s of %s", goName, owner)
	return ""
}

// typeOf returns the table's notation of a type, and adds the structs in it.
func (t *internalTable) typeOf(declared declaration, expression ast.Expr) string {
	switch e := expression.(type) {
	case *ast.StarExpr:
		return containerOf("*", t.typeOf(declared, e.X))
	case *ast.MapType:
		return containerOf("{}", t.typeOf(declared, e.Value))
	case *ast.ArrayType:
		return containerOf("[]", t.typeOf(declared, e.Elt))
	case *ast.InterfaceType:
		return "raw"
	}
	name := declared.resolve(expression)
	// The types of meta have JSON tags, so they are printed as clients send them.
	if letter := basicTypes[name.name] + specialTypes[name.published()]; letter != "" || name.name == "byte" || name.pkg == meta {
		return cmp.Or(zeroValues[letter], "raw")
	}
	named := t.sources.find(name)
	if _, isStruct := named.definition.(*ast.StructType); !isStruct {
		return t.typeOf(named, named.definition)
	}
	return t.add(named)
}

// containerOf returns the notation of a pointer, list or map. One without structs needs no conversion.
func containerOf(prefix, item string) string {
	if strings.Contains(item, ".") {
		return prefix + item
	}
	return "raw"
}
