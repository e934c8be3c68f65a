// Records what kube-apiserver's own packages answer, for the tables beside this folder.
//
// A table has named schemas and rows, each row on a line. Write the questions of new rows by hand (an object, for
// example), then run
//
//	go run . ../*.yaml
//
// which fills in the answers of all rows and writes the tables anew.
package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"
)

// A row is a question with its answers; each table has fields of its own.
type row map[string]any

type table struct {
	Schemas map[string]any `json:"schemas"`
	Rows    []row          `json:"rows"`
}

// The questions of each table; all other fields of a row are answers, and are replaced.
var tables = map[string]struct {
	questions []string
	answer    func(t *table, r row) row
}{
	"decoding.yaml":    {[]string{"schema", "preserve", "object"}, decode},
	"defaults.yaml":    {[]string{"schema"}, defaults},
	"validation.yaml":  {[]string{"schema", "scale", "status", "old", "object"}, validate},
	"rules.yaml":       {[]string{"schema", "status", "old", "object"}, validate},
	"preparation.yaml": {[]string{"withStatus", "subresource", "old", "object"}, prepare},
	"columns.yaml":     {[]string{"columns", "object"}, columns},
	"managers.yaml":    {[]string{"schema", "preserve", "live", "object"}, managers},
	"openapi.yaml":     {[]string{"schema", "preserve", "selectable"}, openAPI},
	"operations.yaml":  {[]string{"definition"}, operations},
	"formats.yaml":     {[]string{"format", "text"}, format},
}

func main() {
	for _, file := range os.Args[1:] {
		if err := record(file); err != nil {
			fmt.Fprintln(os.Stderr, file+":", err)
			os.Exit(1)
		}
	}
}

func record(file string) error {
	kind, ok := tables[filepath.Base(file)]
	if !ok {
		return fmt.Errorf("unknown table")
	}
	text, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	var t table
	if err := yaml.Unmarshal(text, &t); err != nil {
		return err
	}
	var out bytes.Buffer
	for _, line := range strings.SplitAfter(string(text), "\n") {
		if !strings.HasPrefix(line, "#") {
			break
		}
		out.WriteString(line)
	}
	if len(t.Schemas) > 0 {
		out.WriteString("schemas:\n")
		names := make([]string, 0, len(t.Schemas))
		for name := range t.Schemas {
			names = append(names, name)
		}
		slices.Sort(names)
		for _, name := range names {
			fmt.Fprintf(&out, "  %s: %s\n", name, marshal(t.Schemas[name]))
		}
	}
	out.WriteString("rows:\n")
	for _, r := range t.Rows {
		question := row{}
		for name, value := range r {
			if slices.Contains(kind.questions, name) {
				question[name] = value
			}
		}
		answers := kind.answer(&t, question)
		fields := []string{}
		for _, name := range kind.questions {
			if value, ok := question[name]; ok {
				fields = append(fields, name+": "+marshal(value))
			}
		}
		names := make([]string, 0, len(answers))
		for name := range answers {
			names = append(names, name)
		}
		slices.Sort(names)
		for _, name := range names {
			fields = append(fields, name+": "+marshal(answers[name]))
		}
		fmt.Fprintf(&out, "- {%s}\n", strings.Join(fields, ", "))
	}
	return os.WriteFile(file, out.Bytes(), 0o644)
}

func marshal(value any) string {
	var out bytes.Buffer
	encoder := json.NewEncoder(&out)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(value); err != nil {
		panic(err)
	}
	return strings.TrimSpace(out.String())
}
