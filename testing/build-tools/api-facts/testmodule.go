package main

import (
	"fmt"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
)

const testPrograms = repository + "testing/compatibility/go/"

// writeTestModules leaves a module in versions/ for each release but the one that the test programs themselves require.
func writeTestModules(releases []*release) {
	defaultModule := readFile(testPrograms + "controlplane/go.mod")
	needed := map[string]bool{}
	for _, each := range releases {
		if !strings.Contains(defaultModule, "k8s.io/kubernetes v"+each.minor()+".") {
			writeTestModule(each)
			needed[each.minor()] = true
		}
	}
	files, _ := filepath.Glob(testPrograms + "versions/*")
	for _, file := range files {
		if !needed[strings.TrimSuffix(filepath.Base(file), filepath.Ext(file))] {
			if err := os.Remove(file); err != nil {
				log.Fatal(err)
			}
		}
	}
}

// writeTestModule writes the go.mod and go.sum with which the compatibility tests build upstream's programs for a
// release, unless they exist.
func writeTestModule(r *release) {
	target := testPrograms + "versions/" + r.minor()
	requirement := "k8s.io/kubernetes v" + r.version + "\n"
	if known, err := os.ReadFile(target + ".mod"); err == nil && strings.Contains(string(known), requirement) {
		return
	}
	directory, err := os.MkdirTemp("", "api-facts")
	if err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(directory)
	for _, program := range []string{"controlplane", "e2e", "kubectl"} {
		copyProgram(testPrograms+program, filepath.Join(directory, program))
	}
	omitRemovedPrograms(r, filepath.Join(directory, "controlplane", "programs.go"))
	// Kubernetes requires its staging modules as v0.0.0, and replaces them with its own directories.
	upstream := readFile(r.path("k8s.io/kubernetes/go.mod"))
	module := "module compatibility/kubernetes\n\n" + regexp.MustCompile(`(?m)^go .*\n`).FindString(upstream) +
		"\nrequire " + requirement + "\nrequire (\n"
	for _, staged := range regexp.MustCompile(`(?m)^\t(k8s\.io/\S+) v0\.0\.0$`).FindAllStringSubmatch(upstream, -1) {
		module += fmt.Sprintf("\t%s %s\n", staged[1], r.stagingVersion())
	}
	writeFile(filepath.Join(directory, "go.mod"), module+")\n")
	tidy := exec.Command("go", "mod", "tidy")
	tidy.Dir, tidy.Stderr = directory, os.Stderr
	if err := tidy.Run(); err != nil {
		log.Fatalf("cannot resolve the modules of Kubernetes %s: %v", r.version, err)
	}
	for _, extension := range []string{".mod", ".sum"} {
		writeFile(target+extension, readFile(filepath.Join(directory, "go"+extension)))
	}
}

// copyProgram omits the files that a build tag limits to the default release, because go mod tidy ignores such tags.
func copyProgram(from, to string) {
	if err := os.CopyFS(to, os.DirFS(from)); err != nil {
		log.Fatal(err)
	}
	files, _ := filepath.Glob(filepath.Join(to, "*"))
	for _, file := range files {
		isModuleFile := strings.HasPrefix(filepath.Base(file), "go.")
		if isModuleFile || strings.HasSuffix(file, ".go") && strings.HasPrefix(readFile(file), "//go:build !otherrelease") {
			if err := os.Remove(file); err != nil {
				log.Fatal(err)
			}
		}
	}
}

// omitRemovedPrograms deletes the imports of programs that a release lacks, such as kubemark.
func omitRemovedPrograms(r *release, file string) {
	program := regexp.MustCompile(`(?m)^\t_ "(k8s\.io/kubernetes/\S+)"\n`)
	writeFile(file, program.ReplaceAllStringFunc(readFile(file), func(line string) string {
		if _, err := os.Stat(r.path(program.FindStringSubmatch(line)[1])); err != nil {
			return ""
		}
		return line
	}))
}
