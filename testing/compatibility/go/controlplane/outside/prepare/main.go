// Command prepare copies the Go modules with Kubernetes' integration tests, and makes their tests use separate programs.
// Run it in the directory of this module, as [copies.Main] describes.
package main

import (
	"errors"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"

	"compatibility/controlplane/copies"
)

// The directories with tests, and the prefix of their packages' names in the suite.
var roots = map[string]string{
	"kubernetes/test/integration":              "",
	"apiextensions-apiserver/test/integration": "apiextensions",
}

// These measure speed, or test a Go library, or a program that is no part of a control plane, or only its own port.
var leftOut = regexp.MustCompile(
	`^(apiserver/storage|benchmark|client/metrics|cloudprovider|framework|golangci-lint|ipamperf|kubelet|logs|openshift|` +
		`scheduler/serving|scheduler_perf|serving|util)(/|$)`)

func main() {
	copies.Main(func(root string) error {
		return errors.Join(
			applyHooks(root),
			copies.LinkTests(root, "outside/suite", packageName),
			// Modules do not keep the permission to execute.
			os.Chmod(filepath.Join(root, "kubernetes/test/integration/client/testdata/exec-plugin.sh"), 0o755))
	})
}

func packageName(file string) string {
	for root, prefix := range roots {
		if below, found := strings.CutPrefix(path.Dir(file)+"/", root+"/"); found {
			if name := path.Join(prefix, below); !leftOut.MatchString(name) {
				return name
			}
		}
	}
	return ""
}
