package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"log"
	"path"
	"path/filepath"
	"strings"
)

// typeName identifies a Go type by its import path and its name.
type typeName struct{ pkg, name string }

// parseTypeName reads a name of OpenAPI, such as io.k8s.api.core.v1.Pod.
func parseTypeName(text string) typeName {
	parts := strings.Split(strings.TrimPrefix(text, "io.k8s."), ".")
	last := len(parts) - 1
	return typeName{"k8s.io/" + path.Join(parts[:last]...), parts[last]}
}

func (t typeName) String() string {
	return "io.k8s." + strings.ReplaceAll(strings.TrimPrefix(t.pkg, "k8s.io/"), "/", ".") + "." + t.name
}

// declaration is a type with the imports of its file, by their local names.
type declaration struct {
	typeName
	definition ast.Expr
	doc        *ast.CommentGroup
	imports    map[string]string
}

// resolve returns the named type to which an expression in the declaration refers.
func (d declaration) resolve(expression ast.Expr) typeName {
	switch e := expression.(type) {
	case *ast.Ident:
		return typeName{d.pkg, e.Name}
	case *ast.SelectorExpr:
		return typeName{d.imports[e.X.(*ast.Ident).Name], e.Sel.Name}
	}
	log.Fatalf("%s has a field of the unsupported type %T", d.typeName, expression)
	return typeName{}
}

// sources parses the packages of Kubernetes' staging modules on demand.
type sources struct {
	version   string
	modules   map[string]string
	parsed    map[string]bool
	types     map[typeName]declaration
	constants map[typeName]string
}

func newSources(version string) *sources {
	return &sources{version, map[string]string{}, map[string]bool{}, map[typeName]declaration{}, map[typeName]string{}}
}

func (s *sources) find(name typeName) declaration {
	if !s.parsed[name.pkg] {
		s.parsed[name.pkg] = true
		s.parsePackage(name.pkg)
	}
	found, exists := s.types[name]
	if !exists {
		log.Fatalf("%s declares no type %s", name.pkg, name.name)
	}
	return found
}

func (s *sources) parsePackage(pkg string) {
	module, directory, _ := strings.Cut(strings.TrimPrefix(pkg, "k8s.io/"), "/")
	if s.modules[module] == "" {
		s.modules[module] = download("k8s.io/" + module + "@" + s.version)
	}
	files, _ := filepath.Glob(filepath.Join(s.modules[module], directory, "*.go"))
	for _, name := range files {
		if strings.HasSuffix(name, "_test.go") || strings.Contains(filepath.Base(name), "generated") {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.ParseComments|parser.SkipObjectResolution)
		if err != nil {
			log.Fatal(err)
		}
		s.addFile(pkg, file)
	}
}

func (s *sources) addFile(pkg string, file *ast.File) {
	imports := map[string]string{}
	for _, spec := range file.Imports {
		imported := strings.Trim(spec.Path.Value, `"`)
		if spec.Name != nil {
			imports[spec.Name.Name] = imported
		} else {
			imports[path.Base(imported)] = imported
		}
	}
	for _, decl := range file.Decls {
		group, isGroup := decl.(*ast.GenDecl)
		if !isGroup {
			continue
		}
		for _, spec := range group.Specs {
			switch spec := spec.(type) {
			case *ast.TypeSpec:
				name := typeName{pkg, spec.Name.Name}
				s.types[name] = declaration{name, spec.Type, group.Doc, imports}
			case *ast.ValueSpec:
				for i, value := range spec.Values {
					if literal, isLiteral := value.(*ast.BasicLit); isLiteral {
						s.constants[typeName{pkg, spec.Names[i].Name}] = literal.Value
					}
				}
			}
		}
	}
}

// markers returns the values of the comment lines +name=value.
func markers(doc *ast.CommentGroup, name string) []string {
	var values []string
	for line := range strings.Lines(doc.Text()) {
		if value, found := strings.CutPrefix(strings.TrimSpace(line), "+"+name+"="); found {
			values = append(values, value)
		}
	}
	return values
}
