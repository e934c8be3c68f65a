package binnacletest

import (
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
)

// manifest has either a Path, which the host reads, or a Source and its Text.
type manifest struct {
	Path   string  `json:"path,omitempty"`
	Source string  `json:"source,omitempty"`
	Text   *string `json:"text,omitempty"`
}

// Apply creates or updates the objects in files, directories and kustomizations with server-side
// apply, including each status. It returns when the CRDs among them are served. In a directory, it
// reads the .yaml, .yml and .json files in the order of their names, but no subdirectories. A
// kustomization needs kubectl on the PATH.
func (c *ControlPlane) Apply(paths ...string) {
	c.t.Helper()
	manifests, err := manifestsAt(paths)
	check(c.t, "find the manifests", err)
	c.apply(manifests...)
}

// ApplyYAML is like [ControlPlane.Apply] for YAML or JSON documents in a string.
func (c *ControlPlane) ApplyYAML(documents string) {
	c.t.Helper()
	c.apply(manifest{Source: "YAML", Text: &documents})
}

func (c *ControlPlane) apply(manifests ...manifest) {
	c.t.Helper()
	c.must("apply the manifests", http.MethodPost, "/manifests", fields{"manifests": manifests}, nil)
}

func manifestsAt(paths []string) ([]manifest, error) {
	manifests := []manifest{}
	for _, path := range paths {
		absolute, err := filepath.Abs(path)
		if err != nil {
			return nil, err
		}
		noteInputs(absolute)
		manifests = append(manifests, manifest{Path: absolute})
	}
	return manifests, nil
}

// noteInputs makes the result cache of "go test" depend on what the host reads at a path. That
// cache knows only the files that the test's own process has looked at. The host reports errors.
func noteInputs(path string) {
	files := []string{path}
	entries, _ := os.ReadDir(path)
	for _, entry := range entries {
		files = append(files, filepath.Join(path, entry.Name()))
	}
	for _, file := range files {
		_, _ = os.Stat(file)
		if strings.HasPrefix(strings.ToLower(filepath.Base(file)), "kustomization") {
			noteModule()
		}
	}
}

// noteModule lists the directories of the test's module, since a kustomization can refer to any
// file. The cache notes the size and time of each entry, and ignores files outside the module.
var noteModule = sync.OnceFunc(func() {
	root, _ := os.Getwd()
	for ; root != filepath.Dir(root); root = filepath.Dir(root) {
		if _, err := os.Stat(filepath.Join(root, "go.mod")); err != nil {
			continue
		}
		_ = filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
			if err == nil && entry.IsDir() && path != root && strings.HasPrefix(entry.Name(), ".") {
				return filepath.SkipDir
			}
			return nil
		})
		return
	}
})
