package binnacletest

import (
	"net/http"
	"os"
)

const analyzeVariable = "BINNACLE_ANALYZE"

// analyzeIfWanted looks for the bugs of operators from now on, and reports them after the test.
func (c *ControlPlane) analyzeIfWanted() {
	c.t.Helper()
	mode := os.Getenv(analyzeVariable)
	if mode == "" {
		return
	}
	if mode != "warn" && mode != "fail" {
		c.t.Fatalf("binnacletest: %s: %q is not warn or fail", analyzeVariable, mode)
	}
	c.must("start the analysis", http.MethodPost, "/analysis", nil, nil)
	c.t.Cleanup(func() {
		c.t.Helper()
		var analysis struct {
			Problems int
			Text     string
		}
		switch err := c.call(http.MethodGet, "/analysis", nil, &analysis); {
		case err != nil:
			c.t.Errorf("binnacletest: cannot read the analysis: %v", err)
		case analysis.Problems > 0 && mode == "fail":
			c.t.Errorf("binnacletest: the analysis found:\n%s", analysis.Text)
		case analysis.Text != "":
			c.t.Logf("binnacletest: the analysis found:\n%s", analysis.Text)
		}
	})
}
