package binnacletest

import (
	"cmp"
	"net/http"
	"os"
	"path/filepath"
)

const keepVariable = "BINNACLE_KEEP_FAILED"

// keepIfWanted saves the cluster of a failed test, and logs the commands that open it.
func (c *ControlPlane) keepIfWanted() {
	c.t.Helper()
	if wanted := os.Getenv(keepVariable); wanted != "1" && wanted != "true" {
		return
	}
	if instructions, err := c.keep(); err != nil {
		c.t.Logf("binnacletest: cannot keep the cluster: %v", err)
	} else {
		c.t.Logf("binnacletest: %s", instructions)
	}
}

func (c *ControlPlane) keep() (string, error) {
	parent, err := filepath.Abs(os.TempDir())
	if err != nil {
		return "", err
	}
	// Not the test's TempDir, which is deleted after the test.
	directory, err := os.MkdirTemp(parent, "binnacle-kept-")
	if err != nil {
		return "", err
	}
	body := fields{"directory": directory, "program": cmp.Or(os.Getenv("BINNACLE"), "binnacle")}
	var kept struct{ Instructions string }
	err = c.call(http.MethodPost, "/keep", body, &kept)
	return kept.Instructions, err
}
