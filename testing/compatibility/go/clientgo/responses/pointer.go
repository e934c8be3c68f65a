package main

import (
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// changed returns a copy with another value at the steps of a JSON pointer, or without one for nil. The step `-` adds
// to a list.
func changed(target any, steps []string, value any) any {
	if len(steps) == 0 {
		return value
	}
	if list, ok := target.([]any); ok {
		list = slices.Clone(list)
		if steps[0] == "-" {
			return append(list, changed(nil, steps[1:], value))
		}
		at, _ := strconv.Atoi(steps[0])
		if len(steps) == 1 && value == nil {
			return slices.Delete(list, at, at+1)
		}
		list[at] = changed(list[at], steps[1:], value)
		return list
	}
	object, _ := target.(map[string]any)
	copied := maps.Clone(object)
	if copied == nil {
		copied = map[string]any{}
	}
	if len(steps) == 1 && value == nil {
		delete(copied, steps[0])
	} else {
		copied[steps[0]] = changed(copied[steps[0]], steps[1:], value)
	}
	return copied
}

// at returns the value at a JSON pointer, or nil. The step `#` is the size. Items of a list can be addressed by their
// names.
func at(value any, pointer string) any {
	for _, step := range steps(pointer) {
		switch here := value.(type) {
		case map[string]any:
			value = here[step]
			if step == "#" {
				value = json.Number(strconv.Itoa(len(here)))
			}
		case []any:
			index, err := strconv.Atoi(step)
			switch {
			case step == "#":
				value = json.Number(strconv.Itoa(len(here)))
			case err == nil && index < len(here):
				value = here[index]
			default:
				value = itemNamed(here, step)
			}
		default:
			return nil
		}
	}
	return value
}

func itemNamed(items []any, name string) any {
	for _, item := range items {
		for _, pointer := range []string{"/type", "/name", "/manager", "/metadata/name", "/version", "/resource"} {
			if at(item, pointer) == name {
				return item
			}
		}
	}
	return nil
}

func steps(pointer string) []string {
	if pointer == "" {
		return nil
	}
	steps := strings.Split(pointer[1:], "/")
	for i, step := range steps {
		steps[i] = strings.ReplaceAll(strings.ReplaceAll(step, "~1", "/"), "~0", "~")
	}
	return steps
}
