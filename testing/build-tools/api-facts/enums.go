package main

import (
	"go/ast"
	"slices"
	"strings"
)

// addEnum adds a line with the values that OpenAPI publishes for a field, or for its items, if its type is an enum.
func (t *table) addEnum(name string, declared declaration, expression ast.Expr) {
	switch e := expression.(type) {
	case *ast.StarExpr:
		t.addEnum(name, declared, e.X)
	case *ast.MapType:
		t.addEnum(name, declared, e.Value)
	case *ast.ArrayType:
		t.addEnum(name, declared, e.Elt)
	default:
		if values := t.sources.enumValues(declared.resolve(expression)); len(values) > 0 {
			t.enums[name] = []string{name + "\t" + strings.Join(values, ",")}
		}
	}
}

// enumValues returns the sorted constants of a type with the marker +enum.
func (s *sources) enumValues(name typeName) []string {
	if basicTypes[name.name] != "" || name.name == "byte" {
		return nil
	}
	declared := s.find(name)
	if words := strings.Fields(declared.doc.Text()); !slices.Contains(words, "+enum") && !slices.Contains(words, "+k8s:enum") {
		return nil
	}
	var values []string
	for _, constant := range s.constantsOf[declared.typeName] {
		source := constant.typeName
		if _, isLiteral := s.constants[source]; !isLiteral {
			source = constant.resolve(constant.definition)
		}
		values = append(values, s.text(source))
	}
	slices.Sort(values)
	return slices.Compact(values)
}
