package binnacletest

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"unicode/utf8"
)

type manifest struct {
	Source string `json:"source"`
	Text   string `json:"text"`
}

// Apply creates or updates the objects in files and directories with server-side apply, including
// each status. It returns when the CRDs among them are served. In a directory, it reads the .yaml,
// .yml and .json files in the order of their names, but no subdirectories.
func (c *ControlPlane) Apply(paths ...string) {
	c.t.Helper()
	manifests, err := readManifests(paths)
	check(c.t, "read the manifests", err)
	c.apply(manifests...)
}

// ApplyYAML is like [ControlPlane.Apply] for YAML or JSON documents in a string.
func (c *ControlPlane) ApplyYAML(documents string) {
	c.t.Helper()
	c.apply(manifest{Source: "YAML", Text: documents})
}

func (c *ControlPlane) apply(manifests ...manifest) {
	c.t.Helper()
	c.must("apply the manifests", http.MethodPost, "/manifests", fields{"manifests": manifests}, nil)
}

func readManifests(paths []string) ([]manifest, error) {
	manifests := []manifest{}
	for _, path := range paths {
		files, err := manifestFiles(path)
		if err != nil {
			return nil, err
		}
		for _, file := range files {
			text, err := os.ReadFile(file)
			if err != nil {
				return nil, err
			}
			// JSON encoding would silently replace the other bytes.
			if !utf8.Valid(text) {
				return nil, fmt.Errorf("%s is not UTF-8", file)
			}
			manifests = append(manifests, manifest{Source: file, Text: string(text)})
		}
	}
	return manifests, nil
}

// manifestFiles returns the path itself unless it is a directory.
func manifestFiles(path string) ([]string, error) {
	if info, err := os.Stat(path); err != nil || !info.IsDir() {
		return []string{path}, err
	}
	entries, err := os.ReadDir(path)
	if err != nil {
		return nil, err
	}
	var files []string
	for _, entry := range entries {
		if !entry.IsDir() && slices.Contains([]string{".yaml", ".yml", ".json"}, filepath.Ext(entry.Name())) {
			files = append(files, filepath.Join(path, entry.Name()))
		}
	}
	if len(files) == 0 {
		return nil, fmt.Errorf("%s has no .yaml, .yml or .json file", path)
	}
	return files, nil
}
