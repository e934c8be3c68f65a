package main

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

const (
	lineWidth = 118
	// mayBreak is a space that may be replaced by a line break.
	mayBreak = "\x00"
)

// member returns a member of a row, in lines.
func member(name string, value any) string {
	var out strings.Builder
	line := "  " + name + ":"
	for _, word := range strings.Split(flow(value), mayBreak) {
		if len(line)+1+len(word) > lineWidth {
			out.WriteString(line + "\n")
			line = "   "
		}
		line += " " + word
	}
	return out.String() + line + "\n"
}

// flow returns the value in YAML's flow style.
func flow(value any) string {
	switch value := value.(type) {
	case map[string]any:
		var members []string
		for _, name := range slices.Sorted(maps.Keys(value)) {
			members = append(members, scalar(name)+":"+mayBreak+flow(value[name]))
		}
		return "{" + strings.Join(members, ","+mayBreak) + "}"
	case []any:
		var items []string
		for _, item := range value {
			items = append(items, flow(item))
		}
		return "[" + strings.Join(items, ","+mayBreak) + "]"
	case string:
		return scalar(value)
	case nil:
		return "null"
	default:
		return fmt.Sprint(value)
	}
}

var (
	plain       = regexp.MustCompile(`^[A-Za-z/$][-A-Za-z0-9_/$.~#]*( [-A-Za-z0-9_/$.]+)*$`)
	notText     = regexp.MustCompile(`^(?i:true|false|null|yes|no|on|off|y|n)$`)
	singleSpace = regexp.MustCompile(`([^ ]) ([^ ])`)
)

func scalar(text string) string {
	quoted := text
	switch {
	case plain.MatchString(text) && !notText.MatchString(text):
	case strings.ContainsFunc(text, func(r rune) bool { return r < ' ' || r > '~' }):
		quoted = strconv.QuoteToASCII(text)
	default:
		quoted = "'" + strings.ReplaceAll(text, "'", "''") + "'"
	}
	// Twice, because matches do not overlap.
	quoted = singleSpace.ReplaceAllString(quoted, "$1"+mayBreak+"$2")
	return singleSpace.ReplaceAllString(quoted, "$1"+mayBreak+"$2")
}
