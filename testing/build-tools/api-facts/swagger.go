package main

import (
	"regexp"
	"slices"
	"strings"
)

type groupVersionKind struct{ Group, Version, Kind string }

type definition struct {
	Description string
	Properties  map[string]struct{ Description string }
	Required    []string
	Kinds       []groupVersionKind `json:"x-kubernetes-group-version-kind"`
}

type operation struct {
	Kind groupVersionKind `json:"x-kubernetes-group-version-kind"`
}

// swagger has the facts that the Go types lack: which types are published, their required fields, and their resources.
type swagger struct {
	Definitions map[string]definition
	Paths       map[string]struct{ Get, Post *operation }
}

var (
	alpha      = regexp.MustCompile(`\.v\d+alpha\d+\.`)
	collection = regexp.MustCompile(`^/(?:api|apis/[^/]+)/v\w+/(?:namespaces/\{namespace\}/)?([a-z]+)$`)
)

func readSwagger(r *release) swagger {
	var api swagger
	readJSON(r.path("k8s.io/kubernetes/api/openapi-spec/swagger.json"), &api)
	return api
}

func (s swagger) stableAndBetaTypes() []string {
	var names []string
	for name := range s.Definitions {
		// A Patch stands for the body of a request, and has no fields.
		if !alpha.MatchString(name) && !strings.HasSuffix(name, ".meta.v1.Patch") {
			names = append(names, name)
		}
	}
	return names
}

func (s swagger) defines(name typeName) bool {
	_, found := s.Definitions[name.String()]
	return found
}

func (s swagger) requires(name typeName, field string) bool {
	return slices.Contains(s.Definitions[name.String()].Required, field)
}

// kindFacts returns the API version of a kind that belongs to one group, and its resource if it has one.
func (s swagger) kindFacts(name typeName) []string {
	kinds := s.Definitions[name.String()].Kinds
	if len(kinds) != 1 {
		return nil
	}
	facts := []string{"av=" + strings.TrimPrefix(kinds[0].Group+"/"+kinds[0].Version, "/")}
	for path, item := range s.Paths {
		for _, op := range []*operation{item.Get, item.Post} {
			if op != nil && op.Kind == kinds[0] && collection.MatchString(path) {
				return append(facts, "re="+collection.FindStringSubmatch(path)[1])
			}
		}
	}
	return facts
}
