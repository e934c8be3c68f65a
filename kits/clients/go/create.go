package binnacletest

import (
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"sync"
)

// T is the part of [testing.TB] that this package uses. Ginkgo's GinkgoT() implements it too.
type T interface {
	Cleanup(func())
	Errorf(format string, args ...any)
	Failed() bool
	Fatalf(format string, args ...any)
	Helper()
	Logf(format string, args ...any)
	TempDir() string
}

// An Option configures a new control plane.
type Option func(*settings) error

type settings struct {
	Flags     []string   `json:"flags,omitempty"`
	Manifests []manifest `json:"manifests,omitempty"`

	inheritHistory bool
}

// Flags passes flags of "binnacle dev", such as "--kubernetes-version=1.35". Use absolute paths in
// them, because the host may run in another directory.
func Flags(flags ...string) Option {
	return func(s *settings) error {
		s.Flags = append(s.Flags, flags...)
		return nil
	}
}

// Manifests loads files, directories and kustomizations as [ControlPlane.Apply] does.
func Manifests(paths ...string) Option {
	return func(s *settings) error {
		manifests, err := manifestsAt(paths)
		s.Manifests = append(s.Manifests, manifests...)
		return err
	}
}

// InheritHistory makes the [ControlPlane.History] of each fork begin with that of this control
// plane or [Template], so that it shows how the objects of the manifests were created.
func InheritHistory() Option {
	return func(s *settings) error {
		s.inheritHistory = true
		return nil
	}
}

// description is a control plane as the control API returns it.
type description struct {
	ID, Server, KubernetesVersion, Kubeconfig string

	// forksInheritHistory is not a part of the response.
	forksInheritHistory bool
}

func (d description) path() string {
	return "/" + url.PathEscape(d.ID)
}

// New creates a control plane with all controllers and a hollow node, and deletes it after the
// test. Parallel tests may call it.
func New(t T, options ...Option) *ControlPlane {
	t.Helper()
	h, created, err := create(options)
	check(t, "create a control plane", err)
	return own(t, h, created)
}

func create(options []Option) (h *host, created description, err error) {
	if h, err = findHost(); err != nil {
		return nil, created, err
	}
	var s settings
	for _, option := range options {
		if err := option(&s); err != nil {
			return nil, created, err
		}
	}
	err = h.call(http.MethodPost, "", s, &created)
	created.forksInheritHistory = s.inheritHistory
	return h, created, err
}

// Fork copies the control plane with its objects and its time, but without its fault rules, for a
// test such as a subtest. It deletes the copy after that test. A control plane of envtest cannot be
// forked.
func (c *ControlPlane) Fork(t T) *ControlPlane {
	t.Helper()
	return fork(t, c.host, c.description)
}

func fork(t T, h *host, parent description) *ControlPlane {
	t.Helper()
	var created description
	body := fields{"history": parent.forksInheritHistory}
	check(t, "fork the control plane", h.call(http.MethodPost, parent.path()+"/forks", body, &created))
	return own(t, h, created)
}

// own deletes a control plane after the test and after its report.
func own(t T, h *host, d description) *ControlPlane {
	t.Helper()
	t.Cleanup(func() {
		t.Helper()
		if err := h.call(http.MethodDelete, d.path(), nil, nil); err != nil {
			t.Errorf("binnacletest: cannot delete the control plane: %v", err)
		}
	})
	c := bind(t, h, d)
	c.analyzeIfWanted()
	return c
}

// Attach controls an existing control plane, by the Host of its rest.Config. The tests must run
// under "binnacle envtest" or "binnacle with-cluster". After the test, the control plane keeps
// running without the test's fault rules.
//
// Tests that share a control plane also share its faults and its clock. If envtest restarts
// kube-apiserver, attach again.
func Attach(t T, server string) *ControlPlane {
	t.Helper()
	h := environmentHost()
	found, err := find(h, server)
	check(t, "attach to "+server, err)
	return bind(t, h, found)
}

func find(h *host, server string) (found description, err error) {
	if h == nil {
		return found, fmt.Errorf(`%s is not set; run "binnacle envtest -- go test"`, urlVariable)
	}
	if server == "" {
		return found, errors.New("the URL of the server is empty")
	}
	var list struct{ Items []description }
	if err := h.call(http.MethodGet, "?server="+url.QueryEscape(server), nil, &list); err != nil {
		return found, err
	}
	if len(list.Items) == 0 {
		return found, errors.New("Binnacle runs no control plane there; check that nothing sets " +
			"DownloadBinaryAssets, UseExistingCluster or KUBEBUILDER_ASSETS")
	}
	err = h.call(http.MethodGet, list.Items[0].path(), nil, &found)
	return found, err
}

// A Template is a control plane that tests copy, which is faster than loading the same manifests
// for each test. It is safe for concurrent use.
//
//	var template = binnacletest.NewTemplate(binnacletest.Manifests("config/crd"))
type Template struct {
	options []Option

	mutex  sync.Mutex
	host   *host // nil while the control plane does not exist
	parent description
}

// NewTemplate returns a template. Its control plane is created by the first [Template.Fork], and
// runs until [Template.Close] or until the host stops.
func NewTemplate(options ...Option) *Template {
	return &Template{options: options}
}

// Fork returns a copy of the template, and deletes the copy after the test.
func (p *Template) Fork(t T) *ControlPlane {
	t.Helper()
	h, parent, err := p.start()
	check(t, "create the template", err)
	return fork(t, h, parent)
}

func (p *Template) start() (*host, description, error) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	if p.host == nil {
		h, created, err := create(p.options)
		if err != nil {
			return nil, created, err
		}
		p.host, p.parent = h, created
	}
	return p.host, p.parent, nil
}

// Close deletes the template's control plane, but not its forks. Call it in TestMain if the host
// serves many runs of the tests.
func (p *Template) Close() error {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	h := p.host
	if h == nil {
		return nil
	}
	p.host = nil
	return h.call(http.MethodDelete, p.parent.path(), nil, nil)
}

// check ends the test if an action has failed.
func check(t T, action string, err error) {
	t.Helper()
	if err != nil {
		t.Fatalf("binnacletest: cannot %s: %v", action, err)
	}
}
