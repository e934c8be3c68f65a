package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"log"
	"path"
	"path/filepath"
	"strconv"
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

// published returns the name that OpenAPI has kept for a type that has moved to another module.
func (t typeName) published() typeName {
	return typeName{strings.Replace(t.pkg, "/apiextensions-api/", "/apiextensions-apiserver/", 1), t.name}
}

func (t typeName) String() string {
	return "io.k8s." + strings.ReplaceAll(strings.TrimPrefix(t.published().pkg, "k8s.io/"), "/", ".") + "." + t.name
}

// declaration is a type with the imports of its file, by their local names.
type declaration struct {
	typeName
	definition ast.Expr
	doc        *ast.CommentGroup
	imports    map[string]string
	isAlias    bool
}

// unconverted returns x for T(x).
func unconverted(expression ast.Expr) ast.Expr {
	if call, isCall := expression.(*ast.CallExpr); isCall && len(call.Args) == 1 {
		return call.Args[0]
	}
	return expression
}

// resolve returns the type or constant to which an expression in the declaration refers.
func (d declaration) resolve(expression ast.Expr) typeName {
	switch e := unconverted(expression).(type) {
	case *ast.Ident:
		return typeName{d.pkg, e.Name}
	case *ast.SelectorExpr:
		return typeName{d.imports[e.X.(*ast.Ident).Name], e.Sel.Name}
	}
	log.Fatalf("%s has an unsupported expression: %T", d.typeName, expression)
	return typeName{}
}

// sources parses the packages of a release on demand.
type sources struct {
	release   *release
	parsed    map[string]bool
	types     map[typeName]declaration
	constants map[typeName]string
	// The constants of each type, with their values as definitions.
	constantsOf map[typeName][]declaration
	maps        map[string][]declaration
}

func newSources(r *release) *sources {
	return &sources{
		release: r, parsed: map[string]bool{}, types: map[typeName]declaration{}, constants: map[typeName]string{},
		constantsOf: map[typeName][]declaration{}, maps: map[string][]declaration{},
	}
}

// find follows an alias, such as that of a beta type for a stable one.
func (s *sources) find(name typeName) declaration {
	s.parsePackage(name.pkg)
	found, exists := s.types[name]
	if !exists {
		log.Fatalf("%s declares no type %s", name.pkg, name.name)
	}
	if found.isAlias {
		return s.find(found.resolve(found.definition))
	}
	return found
}

// text returns the value of a string constant.
func (s *sources) text(name typeName) string {
	s.parsePackage(name.pkg)
	value, err := strconv.Unquote(s.constants[name])
	if err != nil {
		log.Fatalf("%s declares no string %s", name.pkg, name.name)
	}
	return value
}

// mapLiterals returns the map literals anywhere in a package, as declarations without a name.
func (s *sources) mapLiterals(pkg string) []declaration {
	s.parsePackage(pkg)
	return s.maps[pkg]
}

func (s *sources) parsePackage(pkg string) {
	if s.parsed[pkg] {
		return
	}
	s.parsed[pkg] = true
	files, _ := filepath.Glob(filepath.Join(s.release.path(pkg), "*.go"))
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
	for node := range ast.Preorder(file) {
		if literal, isLiteral := node.(*ast.CompositeLit); isLiteral {
			if _, isMap := literal.Type.(*ast.MapType); isMap {
				s.maps[pkg] = append(s.maps[pkg], declaration{typeName{pkg: pkg}, literal, nil, imports, false})
			}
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
				s.types[name] = declaration{name, spec.Type, group.Doc, imports, spec.Assign.IsValid()}
			case *ast.ValueSpec:
				for i, value := range spec.Values {
					name := typeName{pkg, spec.Names[i].Name}
					if literal, isLiteral := unconverted(value).(*ast.BasicLit); isLiteral {
						s.constants[name] = literal.Value
					}
					if group.Tok == token.CONST {
						owner := typeName{pkg, constantType(spec, value)}
						s.constantsOf[owner] = append(s.constantsOf[owner], declaration{name, value, nil, imports, false})
					}
				}
			}
		}
	}
}

// constantType returns T for the constants "A T = x" and "A = T(x)", if T is in the same package.
func constantType(spec *ast.ValueSpec, value ast.Expr) string {
	named := spec.Type
	if call, isCall := value.(*ast.CallExpr); isCall {
		named = call.Fun
	}
	if name, isName := named.(*ast.Ident); isName {
		return name.Name
	}
	return ""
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
