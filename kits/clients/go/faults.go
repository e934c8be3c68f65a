package binnacletest

import (
	"fmt"
	"net/http"
	"net/url"
	"sync/atomic"
	"time"
)

// A Fault selects requests in the terms of RBAC, and says what happens to them.
type Fault struct {
	// Verb is such as "update" or "watch", "*" for all, or "webhook" for calls of admission webhooks.
	Verb string `json:"verb"`
	// Resource is such as "pods", "deployments.apps" or "pods/status", "*" for all, or the name of
	// a webhook.
	Resource string `json:"resource"`
	// Namespace, Name and User match all requests if they are empty. A create request has no name.
	// An empty User matches the built-in controllers too. The user of [ControlPlane.Kubeconfig] is
	// "kubernetes-admin".
	Namespace string `json:"namespace,omitempty"`
	Name      string `json:"name,omitempty"`
	User      string `json:"user,omitempty"`
	// Times is the number of requests after which the rule ends, or 0 for no limit.
	Times  int    `json:"times,omitempty"`
	Effect Effect `json:"effect"`
}

// An Effect is what happens to a request. The functions that return one are the only valid values.
type Effect map[string]any

// Refuse responds with an error status, such as 409, and does not handle the request.
func Refuse(status int) Effect {
	return Effect{"type": "Refuse", "status": status}
}

// FailAfterCommit handles the request and then responds with an error status, as if the response
// had been lost.
func FailAfterCommit(status int) Effect {
	return Effect{"type": "FailAfterCommit", "status": status}
}

// Delay waits by the control plane's clock before the request is handled.
func Delay(duration time.Duration) Effect {
	return Effect{"type": "Delay", "seconds": duration.Seconds()}
}

// DelayEvents delivers each event of a watch later.
func DelayEvents(duration time.Duration) Effect {
	return Effect{"type": "DelayEvents", "seconds": duration.Seconds()}
}

// DropWatch ends a watch without an error after a number of events.
func DropWatch(afterEvents int) Effect {
	return Effect{"type": "DropWatch", "afterEvents": afterEvents}
}

// ExpireWatch ends a watch with 410 Expired after a number of events, so that its client must list
// again.
func ExpireWatch(afterEvents int) Effect {
	return Effect{"type": "ExpireWatch", "afterEvents": afterEvents}
}

// A Rule is an injected fault.
type Rule struct {
	plane   *ControlPlane
	id      string
	wasRead atomic.Bool
}

// Inject applies a fault to requests that start later, so not to a watch that is already open. If
// several rules match a request, the newest applies. No rule applies to [ControlPlane.Apply].
//
// The test fails if no request matches the rule, unless the test has called [Rule.Matched]. It
// logs a warning if the rule has no User and matched only built-in controllers.
func (c *ControlPlane) Inject(fault Fault) *Rule {
	c.t.Helper()
	var created struct{ ID string }
	c.must("inject the fault", http.MethodPost, "/faults", fault, &created)
	rule := &Rule{plane: c, id: created.ID}
	c.mutex.Lock()
	defer c.mutex.Unlock()
	c.rules = append(c.rules, rule)
	return rule
}

// Matched returns the number of requests to which the rule has applied.
func (r *Rule) Matched() int {
	r.plane.t.Helper()
	r.wasRead.Store(true)
	matched, err := r.matched()
	check(r.plane.t, "read the fault rule", err)
	return matched
}

// Remove ends the rule before the end of the test.
func (r *Rule) Remove() {
	r.plane.t.Helper()
	check(r.plane.t, "remove the fault rule", r.remove())
}

func (r *Rule) path() string {
	return "/faults/" + url.PathEscape(r.id)
}

func (r *Rule) matched() (int, error) {
	var count struct{ Matched int }
	err := r.plane.call(http.MethodGet, r.path(), nil, &count)
	return count.Matched, err
}

func (r *Rule) remove() error {
	return r.plane.call(http.MethodDelete, r.path(), nil, nil)
}

// finish removes the rule and returns its count. Reading the count also keeps the rule out of the
// reports of later tests that attach to the control plane.
func (r *Rule) finish() (int, error) {
	if err := r.remove(); err != nil {
		return 0, fmt.Errorf("cannot remove the fault rule: %w", err)
	}
	return r.matched()
}
