// Records how kube-apiserver's own packages convert custom resources by webhook, for the table beside this folder.
//
// Each row is on a line. Write the questions of new rows by hand, then run
//
//	go run . ../conversions.yaml
//
// which fills in the answers of all rows and writes the table anew.
package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"
)

// A row is a question with its answers.
type row map[string]any

// The fields of questions; all others are answers, and are replaced.
var questions = []string{"reviews", "to", "objects", "certificate", "connection", "status", "headers", "text", "answer"}

func main() {
	for _, file := range os.Args[1:] {
		if err := record(file); err != nil {
			fmt.Fprintln(os.Stderr, file+":", err)
			os.Exit(1)
		}
	}
}

func record(file string) error {
	text, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	var table struct {
		Rows []row `json:"rows"`
	}
	if err := yaml.Unmarshal(text, &table); err != nil {
		return err
	}
	var out bytes.Buffer
	for _, line := range strings.SplitAfter(string(text), "\n") {
		if !strings.HasPrefix(line, "#") {
			break
		}
		out.WriteString(line)
	}
	out.WriteString("rows:\n")
	for _, r := range table.Rows {
		for name := range r {
			if !slices.Contains(questions, name) {
				delete(r, name)
			}
		}
		answers, err := convert(r)
		if err != nil {
			return fmt.Errorf("%v: %w", r, err)
		}
		fields := []string{}
		for _, name := range questions {
			if value, ok := r[name]; ok {
				fields = append(fields, name+": "+marshal(value))
			}
		}
		for _, name := range []string{"sent", "calls", "converted", "error"} {
			if value, ok := answers[name]; ok {
				fields = append(fields, name+": "+marshal(value))
			}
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
