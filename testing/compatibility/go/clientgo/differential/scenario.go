package main

import (
	"embed"
	"encoding/json"
	"fmt"
	"io/fs"
	"strings"
	"time"

	"go.yaml.in/yaml/v3"
)

// object is a JSON object.
type object = map[string]any

// placeholder stands for the namespace of a run. Cluster-scoped objects have it in their names.
const placeholder = "$NS"

// scenario keeps its steps as plain JSON, so that shrinking can remove any part of them.
type scenario struct {
	// Quiet is how long both clusters must write nothing to count as settled.
	Quiet time.Duration
	Steps []object
}

// step is one thing that a user, a kubelet or a provisioner does.
type step struct {
	// Do is the name of a verb in steps.go or agents.go.
	Do   string
	Kind string
	// Name selects the object. Without it, Pick selects among the objects of the kind, for those with random names.
	Name string
	Pick int
	// With is the object to create, a strategic merge patch, or the options of the verb.
	With object
	// Quiet overrides the scenario's, in seconds, for a step that starts a timer.
	Quiet int
}

func parseStep(raw object, namespace string) step {
	var s step
	check(json.Unmarshal([]byte(strings.ReplaceAll(toJSON(raw), placeholder, namespace)), &s))
	return s
}

func parseScenario(text []byte) scenario {
	var s scenario
	check(yaml.Unmarshal(text, &s))
	return s
}

//go:embed cases
var caseFiles embed.FS

// loadCases returns the scenarios that once differed, by their files. A file's name starts with that of its grammar.
func loadCases(grammars []grammar) map[string]scenario {
	cases := map[string]scenario{}
	for _, g := range grammars {
		for _, file := range must(fs.Glob(caseFiles, "cases/"+g.name+"-*.yaml")) {
			cases[file] = parseScenario(must(caseFiles.ReadFile(file)))
		}
	}
	return cases
}

func (s scenario) upTo(lastStep int) scenario {
	return scenario{s.Quiet, s.Steps[:lastStep+1]}
}

// format returns what parseScenario reads.
func (s scenario) format() string {
	var text strings.Builder
	fmt.Fprintf(&text, "    quiet: %s\n    steps:\n", s.Quiet)
	for _, raw := range s.Steps {
		fmt.Fprintf(&text, "    - %s\n", toJSON(raw))
	}
	return text.String()
}

// toJSON sorts the keys of objects, so equal values have equal texts.
func toJSON(value any) string {
	var text strings.Builder
	encoder := json.NewEncoder(&text)
	encoder.SetEscapeHTML(false)
	check(encoder.Encode(value))
	return strings.TrimSuffix(text.String(), "\n")
}

func fromJSON[T string | []byte](text T) object {
	var value object
	check(json.Unmarshal([]byte(text), &value))
	return value
}

// get returns the value at a path, or the zero value.
func get[T any](root object, path ...string) T {
	var value any = root
	for _, name := range path {
		parent, _ := value.(object)
		value = parent[name]
	}
	typed, _ := value.(T)
	return typed
}

// child returns the object at a path, which it creates if necessary.
func child(root object, path ...string) object {
	for _, name := range path {
		next, ok := root[name].(object)
		if !ok {
			next = object{}
			root[name] = next
		}
		root = next
	}
	return root
}
