package binnacletest

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"
)

const (
	quiescenceTimeout = 30 * time.Second
	reportLines       = 200

	// longestWait is the longest wait for quiescence that the control API accepts. It is also ample
	// for the work that a new time causes.
	longestWait = time.Hour
)

// A ControlPlane belongs to the test that created it or attached to it. A method that fails ends
// that test with Fatalf, so call the methods from the test's goroutine.
//
// If the test fails, its log gets the last requests of clients and the last Events. With
// BINNACLE_KEEP_FAILED=true in the environment, the log also gets the commands that open a saved
// copy of the cluster.
type ControlPlane struct {
	t           T
	host        *host
	description description

	mutex sync.Mutex
	rules []*Rule
}

func bind(t T, h *host, d description) *ControlPlane {
	t.Helper()
	c := &ControlPlane{t: t, host: h, description: d}
	t.Cleanup(c.finish)
	return c
}

// Server returns the URL of the API server.
func (c *ControlPlane) Server() string {
	return c.description.Server
}

// KubernetesVersion returns the version that the control plane serves.
func (c *ControlPlane) KubernetesVersion() string {
	return c.description.KubernetesVersion
}

// Kubeconfig returns the administrator's kubeconfig, for clientcmd.RESTConfigFromKubeConfig. Its
// certificate stays valid after any [ControlPlane.Advance].
func (c *ControlPlane) Kubeconfig() []byte {
	return []byte(c.description.Kubeconfig)
}

// KubeconfigPath writes the kubeconfig to a temporary file, for programs such as kubectl.
func (c *ControlPlane) KubeconfigPath() string {
	c.t.Helper()
	return filepath.Join(c.writeFiles(map[string]string{"kubeconfig": c.description.Kubeconfig}), "kubeconfig")
}

// Now returns the time by the control plane's clock.
func (c *ControlPlane) Now() time.Time {
	c.t.Helper()
	var clock struct{ Now time.Time }
	c.must("read the clock", http.MethodGet, "/clock", nil, &clock)
	return clock.Now
}

// Advance moves the control plane's clock forward. Everything that is due in between happens in
// order: CronJobs start, Leases and tokens expire, and finished Jobs are deleted. Timers in the
// test's own process, such as those of RequeueAfter, are not affected.
func (c *ControlPlane) Advance(duration time.Duration) {
	c.t.Helper()
	c.await("advance the clock", longestWait, "/clock/advance", fields{"seconds": duration.Seconds()}, nil)
}

// AwaitQuiescence waits until the control plane has finished all requests, sent all watch events,
// and has nothing to reconcile. It cannot wait for the test's own controller to react to an event.
// The test fails if work is left after 30 seconds.
func (c *ControlPlane) AwaitQuiescence() {
	c.t.Helper()
	if !c.QuiescentWithin(quiescenceTimeout) {
		c.t.Fatalf("binnacletest: the control plane is still busy after %v", quiescenceTimeout)
	}
}

// QuiescentWithin waits as [ControlPlane.AwaitQuiescence] does, but returns false at the timeout.
func (c *ControlPlane) QuiescentWithin(timeout time.Duration) bool {
	c.t.Helper()
	var result struct{ Quiescent bool }
	c.await("wait for quiescence", timeout, "/quiescence", fields{"timeoutSeconds": timeout.Seconds()}, &result)
	return result.Quiescent
}

// A Change is one version of an object.
type Change struct {
	ResourceVersion string
	Time            time.Time
	Verb            string // create, update, patch, apply or delete
	User            string
	FieldManager    string
	Object          json.RawMessage // the object after the change, or before its deletion
}

// History returns the changes of an object since the control plane was started or forked, oldest
// first. An example of a path is "/api/v1/namespaces/default/configmaps/settings".
func (c *ControlPlane) History(path string) []Change {
	c.t.Helper()
	var history struct{ Items []Change }
	c.must("read the history", http.MethodGet, "/history?path="+url.QueryEscape(path), nil, &history)
	return history.Items
}

type report struct {
	Timeline        string
	UnmatchedFaults []string
	MatchedFaults   []struct{ ID, Summary, Warning string }
}

// Timeline returns a line for each recent request and Event, including the requests of the control
// plane's own controllers.
func (c *ControlPlane) Timeline() string {
	c.t.Helper()
	var all report
	c.must("read the timeline", http.MethodGet, "/report?all=true", nil, &all)
	return all.Timeline
}

// WebhookCertDir writes the certificate for redirected webhooks to a temporary directory, as
// tls.crt, tls.key and ca.crt. Use the directory as the CertDir of controller-runtime's webhook
// server.
func (c *ControlPlane) WebhookCertDir() string {
	c.t.Helper()
	var pem struct{ CAPem, CertificatePem, KeyPem string }
	c.must("read the webhook certificate", http.MethodGet, "/webhook-certificate", nil, &pem)
	return c.writeFiles(map[string]string{"tls.crt": pem.CertificatePem, "tls.key": pem.KeyPem, "ca.crt": pem.CAPem})
}

// RedirectWebhooks sends the calls of existing admission and conversion webhooks that refer to a
// Service to this port of 127.0.0.1. If services are given, each as "NAMESPACE/NAME", it redirects
// only the webhooks of those Services.
func (c *ControlPlane) RedirectWebhooks(port int, services ...string) {
	c.t.Helper()
	if len(services) == 0 {
		c.must("redirect webhooks", http.MethodPost, "/webhook-redirects", fields{"port": port}, nil)
	}
	for _, service := range services {
		c.must("redirect webhooks", http.MethodPost, "/webhook-redirects", fields{"port": port, "service": service}, nil)
	}
}

// finish removes the test's fault rules and reports on a failed test.
func (c *ControlPlane) finish() {
	c.t.Helper()
	c.mutex.Lock()
	rules := c.rules
	c.mutex.Unlock()
	if len(rules) == 0 && !c.t.Failed() {
		return
	}
	// First, because the report leaves out the rules whose count was read.
	var r report
	if err := c.call(http.MethodGet, "/report", nil, &r); err != nil {
		// Not a failure: the test may have stopped its envtest environment.
		c.t.Logf("binnacletest: cannot read the report: %v", err)
		return
	}
	var problems error
	unmatched := false
	for _, rule := range rules {
		matched, err := rule.finish()
		problems = errors.Join(problems, err)
		unmatched = unmatched || err == nil && matched == 0 && !rule.wasRead.Load()
	}
	if unmatched {
		descriptions := strings.Join(r.UnmatchedFaults, "\n")
		problems = errors.Join(problems, fmt.Errorf("no request matched these fault rules:\n%s", descriptions))
	}
	failed := c.t.Failed() || problems != nil
	if failed && r.Timeline != "" {
		last := lastLines(r.Timeline)
		c.t.Logf("binnacletest: the last %d requests and Events of %s:\n%s", len(last), c.Server(), strings.Join(last, "\n"))
	}
	for _, matched := range r.MatchedFaults {
		// The others are those of other tests that have attached to the control plane.
		if !slices.ContainsFunc(rules, func(rule *Rule) bool { return rule.id == matched.ID }) {
			continue
		}
		if matched.Warning != "" {
			c.t.Logf("binnacletest: warning: %s", matched.Warning)
		} else if failed {
			c.t.Logf("binnacletest: %s", matched.Summary)
		}
	}
	if failed {
		c.keepIfWanted()
	}
	// Last, because Ginkgo's Errorf does not return.
	if problems != nil {
		c.t.Errorf("binnacletest: %v", problems)
	}
}

func lastLines(text string) []string {
	lines := strings.Split(strings.TrimSuffix(text, "\n"), "\n")
	return lines[max(0, len(lines)-reportLines):]
}

// fields is a JSON object.
type fields = map[string]any

func (c *ControlPlane) call(method, path string, body, result any) error {
	return c.host.call(method, c.description.path()+path, body, result)
}

func (c *ControlPlane) must(action, method, path string, body, result any) {
	c.t.Helper()
	check(c.t, action, c.call(method, path, body, result))
}

// await posts a request to which the host responds only after it has waited for up to wait.
func (c *ControlPlane) await(action string, wait time.Duration, path string, body, result any) {
	c.t.Helper()
	timeout := responseTimeout + min(max(wait, 0), longestWait)
	check(c.t, action, c.host.callWithin(timeout, http.MethodPost, c.description.path()+path, body, result))
}

// writeFiles returns a new temporary directory with these files.
func (c *ControlPlane) writeFiles(contents map[string]string) string {
	c.t.Helper()
	directory := c.t.TempDir()
	for name, content := range contents {
		check(c.t, "write "+name, os.WriteFile(filepath.Join(directory, name), []byte(content), 0o600))
	}
	return directory
}
