package main

import (
	"encoding/json"
	"maps"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// table is a file of rows that share definitions and a base object.
type table struct {
	Definitions []any
	Base        any
	Rows        []row

	// parts are the file's text: what is before the first response, the first response, what is between it and the
	// second, and so on.
	parts []string
}

type row struct {
	What    string
	Given   []request
	During  []request
	After   []request
	Values  map[string]any
	request `yaml:",inline"`
}

type request struct {
	Send   string
	With   map[string]string
	Body   any
	Change map[string]any
	Until  map[string]any
	Events int
}

func readTable(text string) (*table, error) {
	read := &table{parts: split(text)}
	return read, yaml.Unmarshal([]byte(text), read)
}

// response returns the lines that describe the response to a row's request.
func (t *table) response(row int) *string {
	return &t.parts[2*row+1]
}

var (
	beginsRow      = regexp.MustCompile(`^- what:`)
	beginsResponse = regexp.MustCompile(`^  (status|warnings|text|response|values):`)
)

func split(text string) []string {
	parts := []string{""}
	inRequest, inResponse := false, false
	for line := range strings.Lines(text) {
		inRow := strings.HasPrefix(line, " ")
		switch {
		case inRequest && beginsResponse.MatchString(line):
			parts = append(parts, "")
			inRequest, inResponse = false, true
		case inRequest && !inRow:
			parts = append(parts, "", "")
			inRequest = false
		case inResponse && !inRow:
			parts = append(parts, "")
			inResponse = false
		}
		inRequest = inRequest || beginsRow.MatchString(line)
		parts[len(parts)-1] += line
	}
	if inRequest {
		parts = append(parts, "")
	}
	return parts
}

// content returns the body: JSON, unless the row has it as text.
func (r request) content(base any) (string, error) {
	if text, ok := r.Body.(string); ok {
		return text, nil
	}
	body := r.Body
	if r.Change != nil {
		body = base
		for _, pointer := range slices.Sorted(maps.Keys(r.Change)) {
			body = changed(body, steps(pointer), r.Change[pointer])
		}
	}
	if body == nil {
		return "", nil
	}
	text, err := json.Marshal(body)
	return string(text), err
}
