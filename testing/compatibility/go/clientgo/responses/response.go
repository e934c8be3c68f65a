package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
)

type response struct {
	watch  bool
	status int
	header http.Header
	body   []byte
}

// has reports whether the response has these values at JSON pointers, and the status code of `status`.
func (r response) has(values map[string]any, names placeholders) bool {
	for pointer, value := range values {
		found := any(r.status)
		if pointer != "status" {
			found = at(r.value(), names.fill(pointer))
		}
		if fmt.Sprint(found) != fmt.Sprint(value) {
			return false
		}
	}
	return true
}

// value returns the body as JSON, for a watch as a list of its events, or nil when it is not JSON.
func (r response) value() any {
	decoder := json.NewDecoder(bytes.NewReader(r.body))
	decoder.UseNumber()
	events := []any{}
	for decoder.More() {
		var value any
		if err := decoder.Decode(&value); err != nil {
			return nil
		}
		events = append(events, value)
	}
	switch {
	case r.watch:
		return events
	case len(events) == 1:
		return events[0]
	default:
		return nil
	}
}

// lines returns the members of the row that describe the response.
func (r response) lines(row row, names placeholders) string {
	lines := member("status", r.status)
	if warnings := r.header.Values("Warning"); len(warnings) > 0 {
		slices.Sort(warnings)
		texts := []any{}
		for _, warning := range warnings {
			texts = append(texts, masked("", warning, names))
		}
		lines += member("warnings", texts)
	}
	value := r.value()
	switch {
	case len(row.Values) > 0:
		values := map[string]any{}
		for pointer := range row.Values {
			steps := steps(pointer)
			values[pointer] = masked(steps[len(steps)-1], at(value, names.fill(pointer)), names)
			if values[pointer] == nil {
				values[pointer] = "$none"
			}
		}
		return lines + member("values", values)
	case strings.Contains(r.header.Get("Content-Type"), "protobuf"):
		return lines
	case value == nil:
		return lines + member("text", masked("", string(r.body), names))
	default:
		return lines + member("response", masked("", withSortedCauses(value), names))
	}
}

// withSortedCauses sorts the causes of an error, which kube-apiserver returns in random order for the fields of one
// object.
func withSortedCauses(value any) any {
	causes, _ := at(value, "/details/causes").([]any)
	message, _ := at(value, "/message").(string)
	if len(causes) < 2 {
		return value
	}
	var texts []string
	for _, cause := range causes {
		text := fmt.Sprintf("%v: %v", at(cause, "/field"), at(cause, "/message"))
		if !slices.Contains(texts, text) {
			texts = append(texts, text)
		}
	}
	before, found := strings.CutSuffix(message, "["+strings.Join(texts, ", ")+"]")
	if !found {
		return value
	}
	slices.Sort(texts)
	slices.SortStableFunc(causes, func(a, b any) int { return strings.Compare(flow(a), flow(b)) })
	return changed(value, []string{"message"}, before+"["+strings.Join(texts, ", ")+"]")
}

var (
	// volatile are the fields whose values differ each time.
	volatile = []string{
		"uid", "resourceVersion", "creationTimestamp", "deletionTimestamp", "lastTransitionTime", "time",
		"storageVersionHash", "continue",
	}
	age = regexp.MustCompile(`^\d+s$`)
	// inText matches such values in messages, and an API group that a message cuts off.
	inText = regexp.MustCompile(`("(?:resourceVersion|time|creationTimestamp)\\?":\\?")[^"\\]+|group\d{6}[.a-z]*`)
)

// masked replaces values that differ each time: by the names of placeholders, or by $any. It leaves out managedFields,
// unless a row names them.
func masked(name string, value any, names placeholders) any {
	switch value := value.(type) {
	case map[string]any:
		kept := map[string]any{}
		for name, inner := range value {
			if name != "managedFields" {
				kept[masked("", name, names).(string)] = masked(name, inner, names)
			}
		}
		return kept
	case []any:
		kept := []any{}
		for _, item := range value {
			kept = append(kept, masked(name, item, names))
		}
		return kept
	case string:
		if slices.Contains(volatile, name) && value != "" || name == "cells" && age.MatchString(value) {
			return "$any"
		}
		for _, placeholder := range []string{"group", "reversed", "title", "ns", "uid"} {
			if names[placeholder] != "" {
				value = strings.ReplaceAll(value, names[placeholder], "{"+placeholder+"}")
			}
		}
		return inText.ReplaceAllString(value, "${1}$$any")
	default:
		return value
	}
}
