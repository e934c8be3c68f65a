package main

import (
	"encoding/json"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
)

// release finds the source code of one Kubernetes release.
type release struct {
	version string
	modules map[string]string
	// The lines that the release contributes to each table.
	schemas, enums, resources, gates, internal blocks
}

func newRelease(version string) *release {
	if !regexp.MustCompile(`^1\.\d+\.\d+$`).MatchString(version) {
		log.Fatalf("%q is not a Kubernetes release, such as 1.36.3", version)
	}
	return &release{version: version, modules: map[string]string{}}
}

// minor returns the version without the patch number, such as 1.36.
func (r *release) minor() string {
	return r.version[:strings.LastIndex(r.version, ".")]
}

// stagingVersion returns the version of modules such as k8s.io/api, which count from 0.
func (r *release) stagingVersion() string {
	return "v0" + strings.TrimPrefix(r.version, "1")
}

// path returns the place in Go's module cache of a package or file, such as k8s.io/api/core/v1.
func (r *release) path(name string) string {
	module, rest, _ := strings.Cut(strings.TrimPrefix(name, "k8s.io/"), "/")
	if r.modules[module] == "" {
		version := r.stagingVersion()
		if module == "kubernetes" {
			version = "v" + r.version
		}
		r.modules[module] = download("k8s.io/" + module + "@" + version)
	}
	return filepath.Join(r.modules[module], rest)
}

// download returns the directory of a module in Go's module cache.
func download(module string) string {
	command := exec.Command("go", "mod", "download", "-json", module)
	// Outside a module, the command writes no go.sum.
	command.Dir = os.TempDir()
	command.Stderr = os.Stderr
	out, err := command.Output()
	var result struct{ Dir, Error string }
	if json.Unmarshal(out, &result) != nil || err != nil {
		log.Fatalf("cannot download %s: %v %s", module, err, result.Error)
	}
	return result.Dir
}

func readJSON(file string, into any) {
	if err := json.Unmarshal([]byte(readFile(file)), into); err != nil {
		log.Fatalf("cannot read %s: %v", file, err)
	}
}
