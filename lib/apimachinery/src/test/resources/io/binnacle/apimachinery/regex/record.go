// Records the results of Go's regexp package in results.tsv, for GoResultsTest.
// Add a line with a pattern, a tab and a text, then run `go run record.go` in this directory.
package main

import (
	"fmt"
	"os"
	"regexp"
	"strings"
)

func main() {
	table, err := os.ReadFile("results.tsv")
	if err != nil {
		panic(err)
	}
	var out strings.Builder
	for line := range strings.Lines(string(table)) {
		fields := strings.Split(strings.TrimSuffix(line, "\n")+"\t", "\t")
		fmt.Fprintf(&out, "%s\t%s\t%s\n", fields[0], fields[1], result(fields[0], fields[1]))
	}
	if err := os.WriteFile("results.tsv", []byte(out.String()), 0o644); err != nil {
		panic(err)
	}
}

// In texts and results, \n stands for a newline.
func result(pattern, text string) string {
	re, err := regexp.Compile(pattern)
	if err != nil {
		return err.Error()
	}
	text = strings.ReplaceAll(text, `\n`, "\n")
	result := fmt.Sprint(re.MatchString(text))
	for _, match := range re.FindAllString(text, -1) {
		result += " <" + strings.ReplaceAll(match, "\n", `\n`) + ">"
	}
	return result
}
