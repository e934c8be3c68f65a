package main

import (
	"go/ast"
	"go/parser"
	"go/printer"
	"go/token"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

const diffFolder = "target/api-facts/"

// writeDiff writes the changes of a topic's code, without comments and imports. It returns the file's path in the
// repository.
func writeDiff(topic string, before, after map[string]string) string {
	scratch, err := os.MkdirTemp("", "api-facts")
	if err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(scratch)
	for side, files := range map[string]map[string]string{"before": before, "after": after} {
		for name, source := range files {
			if before[name] != after[name] {
				writeInFolders(filepath.Join(scratch, side, name), bareCode(source))
			}
		}
	}
	diff := exec.Command("diff", "--recursive", "--new-file", "--ignore-all-space", "--unified=2",
		"--show-function-line=^func", "before", "after")
	diff.Dir, diff.Stderr = scratch, os.Stderr
	changes, err := diff.Output()
	// The status 1 means that the files differ.
	if err != nil && diff.ProcessState.ExitCode() != 1 {
		log.Fatalf("cannot compare the code: %v", err)
	}
	file := diffFolder + strings.ReplaceAll(strings.ToLower(topic), " ", "-") + ".diff"
	writeInFolders(repository+file, string(changes))
	return file
}

func bareCode(source string) string {
	positions := token.NewFileSet()
	file, err := parser.ParseFile(positions, "", source, parser.SkipObjectResolution)
	if err != nil {
		log.Fatal(err)
	}
	file.Decls = slices.DeleteFunc(file.Decls, func(declared ast.Decl) bool {
		group, isGroup := declared.(*ast.GenDecl)
		return isGroup && group.Tok == token.IMPORT
	})
	var printed, code strings.Builder
	if err := printer.Fprint(&printed, positions, file); err != nil {
		log.Fatal(err)
	}
	for line := range strings.Lines(printed.String()) {
		if text := strings.Join(strings.Fields(line), " "); text != "" {
			code.WriteString(text + "\n")
		}
	}
	return code.String()
}

func writeInFolders(file, text string) {
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		log.Fatal(err)
	}
	writeFile(file, text)
}
