package binnacletest

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"
)

const settingsPath = "/api/v1/namespaces/default/configmaps/settings"

var _ T = testing.TB(nil)

func configMap(color string) string {
	return "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {color: " + color + "}}"
}

func TestForksStartFromTheTemplateAndAreIndependent(t *testing.T) {
	directory := t.TempDir()
	write(t, filepath.Join(directory, "settings.yaml"), configMap("red"))
	write(t, filepath.Join(directory, "README.md"), "not: [a manifest")
	template := NewTemplate(Manifests(directory), Flags("--kubernetes-version=1.35"))
	first, second := template.Fork(t), template.Fork(t)
	if err := template.Close(); err != nil {
		t.Fatal(err)
	}

	first.ApplyYAML(configMap("blue"))
	before := first.Now()
	first.Advance(time.Hour)
	first.AwaitQuiescence()

	changes := first.History(settingsPath)
	if len(changes) != 1 || changes[0].Verb != "apply" {
		t.Fatalf("got the changes %+v, want one apply to the template's object", changes)
	}
	contains(t, string(changes[0].Object), `"color":"blue"`)
	contains(t, first.Timeline(), settingsPath)
	contains(t, first.KubernetesVersion(), "1.35")
	if changes := second.History(settingsPath); len(changes) != 0 {
		t.Errorf("the other fork has the changes %+v", changes)
	}
	if advanced := first.Fork(t).Now().Sub(before); advanced < time.Hour {
		t.Errorf("the clock of a fork is %v ahead, want its parent's hour", advanced)
	}
	kubeconfig, err := os.ReadFile(second.KubeconfigPath())
	if err != nil {
		t.Fatal(err)
	}
	contains(t, string(kubeconfig), second.Server())
}

func TestAKustomizationIsRenderedAndItsHistoryInherited(t *testing.T) {
	directory := t.TempDir()
	write(t, filepath.Join(directory, "settings.yaml"), "---\n"+configMap("red"))
	write(t, filepath.Join(directory, "unlisted.yaml"), "not: [a manifest")
	write(t, filepath.Join(directory, "kustomization.yaml"), "namePrefix: dev-\nresources: [settings.yaml]")
	template := NewTemplate(Manifests(directory), InheritHistory())
	defer template.Close()

	changes := template.Fork(t).History("/api/v1/namespaces/default/configmaps/dev-settings")

	if len(changes) != 1 || changes[0].Verb != "create" {
		t.Errorf("got the changes %+v, want the creation", changes)
	}
}

func TestAFailedTestLogsItsRequestsAndLosesItsControlPlane(t *testing.T) {
	var server string
	output := record(t, func(t T) {
		plane := New(t)
		server = plane.Server()
		plane.Inject(Fault{Verb: "patch", Resource: "configmaps", Times: 1, Effect: Refuse(409)})
		plane.ApplyYAML(configMap("red"))
		t.Errorf("got the status %d", send(t, plane, http.MethodPatch, settingsPath))
	})

	contains(t, output, "error: got the status 409", "201 patch", "409 patch", "(fault: Refuse", "matched 1 request by kubernetes-admin")
	h, _ := findHost()
	if _, err := find(h, server); err == nil {
		t.Errorf("%s is still listed", server)
	}
}

func TestTheClusterOfAFailedTestIsKeptOnRequest(t *testing.T) {
	plane := New(t)
	plane.ApplyYAML(configMap("red"))
	temporary := t.TempDir()
	t.Setenv("TMPDIR", temporary)
	fail := func(t T) {
		plane.Fork(t)
		t.Errorf("on purpose")
	}

	t.Setenv(keepVariable, "")
	record(t, fail)
	t.Setenv(keepVariable, "true")
	record(t, func(t T) { plane.Fork(t) })
	output := record(t, fail)

	dumps, _ := filepath.Glob(filepath.Join(temporary, "*", "objects.yaml"))
	if len(dumps) != 1 {
		t.Fatalf("got the dumps %v, want one:\n%s", dumps, output)
	}
	contains(t, output, " dev --ephemeral ", dumps[0], " ui --kubeconfig ")
	objects, err := os.ReadFile(dumps[0])
	check(t, "read the dump", err)
	contains(t, string(objects), "color: red")
}

func TestARuleThatMatchedOnlyABuiltInControllerIsLogged(t *testing.T) {
	output := record(t, func(t T) {
		plane := New(t)
		plane.Inject(Fault{Verb: "create", Resource: "serviceaccounts", Times: 1, Effect: Refuse(409)})
		plane.ApplyYAML("{apiVersion: v1, kind: Namespace, metadata: {name: shop}}")
		plane.AwaitQuiescence()
	})

	contains(t, output, "warning: ", "matched only built-in controllers", "service-account-controller")
	if strings.Contains(output, "error: ") {
		t.Errorf("the test failed:\n%s", output)
	}
}

func TestAFindingOfTheAnalysisFailsOnlyOnRequest(t *testing.T) {
	list := func(mode, resource string) string {
		t.Setenv(analyzeVariable, mode)
		return record(t, func(t T) { send(t, New(t), http.MethodGet, "/api/v1/"+resource+"?resourceVersion=0") })
	}

	contains(t, list("fail", "endpoints"), "error: binnacletest: the analysis found", "deprecated API")
	contains(t, list("true", "pods"), "is not warn or fail")
	if output := list("warn", "endpoints"); !strings.HasPrefix(output, "binnacletest: the analysis found") {
		t.Errorf("got %q, want only a warning", output)
	}
	if output := list("fail", "pods"); output != "" {
		t.Errorf("got %q, want no finding", output)
	}
}

func TestTheKubeconfigOutlivesAYear(t *testing.T) {
	plane := New(t, Flags("--default-controllers=false"))
	plane.Advance(400 * 24 * time.Hour)

	for _, each := range []*ControlPlane{plane, plane.Fork(t)} {
		if status := send(t, each, http.MethodGet, "/api/v1/namespaces"); status != http.StatusOK {
			t.Errorf("got the status %d", status)
		}
	}
	contains(t, plane.Timeline(), "Clock advanced by 9600h0m0s")
}

func TestAttachedTestsReportAndRemoveTheirOwnRules(t *testing.T) {
	plane := New(t)
	t.Setenv(urlVariable, plane.host.url)
	t.Setenv(tokenVariable, plane.host.token)

	output := record(t, func(t T) {
		attached := Attach(t, plane.Server()+"/")
		attached.ApplyYAML(configMap("blue"))
		attached.Inject(Fault{Verb: "patch", Resource: "configmaps", Effect: FailAfterCommit(500)})
		attached.Inject(Fault{Verb: "get", Resource: "secrets", Effect: Delay(time.Millisecond)}).Remove()
	})
	contains(t, output, "error: binnacletest: no request matched", `"patch" on "configmaps"`, `"get" on "secrets"`)
	if strings.Index(output, "error: ") < strings.Index(output, settingsPath) || !strings.Contains(output, settingsPath) {
		t.Errorf("the requests must come before the error, which ends a Ginkgo node:\n%s", output)
	}

	output = record(t, func(t T) {
		attached := Attach(t, plane.Server())
		attached.ApplyYAML(configMap("red"))
		for _, effect := range []Effect{DelayEvents(time.Second), DropWatch(0), ExpireWatch(1)} {
			fault := Fault{Verb: "watch", Resource: "pods", Namespace: "a", Name: "b", User: "c", Effect: effect}
			if matched := attached.Inject(fault).Matched(); matched != 0 {
				t.Errorf("%v matched %d requests", effect, matched)
			}
		}
	})
	if output != "" {
		t.Errorf("a test that read its rules reported: %s", output)
	}

	contains(t, record(t, func(t T) { Attach(t, plane.host.url) }), "runs no control plane there")
	contains(t, record(t, func(t T) { Attach(t, "") }), "is empty")
	t.Setenv(urlVariable, "")
	contains(t, record(t, func(t T) { Attach(t, plane.Server()) }), "binnacle envtest -- go test")
}

func TestWebhooksAreRedirected(t *testing.T) {
	plane := New(t)
	directory := plane.WebhookCertDir()
	certificate, err := tls.LoadX509KeyPair(filepath.Join(directory, "tls.crt"), filepath.Join(directory, "tls.key"))
	if err != nil {
		t.Fatal(err)
	}
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var review struct{ Request struct{ UID string } }
		if err := json.NewDecoder(r.Body).Decode(&review); err != nil {
			t.Error(err)
		}
		w.Header().Set("Content-Type", "application/json")
		fmt.Fprintf(w, `{"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview",
			"response": {"uid": %q, "allowed": false, "status": {"message": "no colors"}}}`, review.Request.UID)
	}))
	server.TLS = &tls.Config{Certificates: []tls.Certificate{certificate}}
	server.StartTLS()
	defer server.Close()
	plane.ApplyYAML(`
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: colors}
webhooks:
- name: colors.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  clientConfig: {service: {namespace: system, name: webhooks}}
  rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [configmaps]}]
`)

	plane.RedirectWebhooks(server.Listener.Addr().(*net.TCPAddr).Port)

	contains(t, record(t, func(t T) { plane.Fork(t).ApplyYAML(configMap("red")) }), "no colors")
}

func TestBadOptionsEndTheTest(t *testing.T) {
	directory := t.TempDir()
	contains(t, record(t, func(t T) { New(t, Manifests(directory)) }), "has no .yaml")
	file := filepath.Join(directory, "latin1.yaml")
	contains(t, record(t, func(t T) { New(t, Manifests(file)) }), "latin1.yaml: cannot read")
	write(t, file, configMap("gr\xfcn"))
	contains(t, record(t, func(t T) { New(t, Manifests(file)) }), "latin1.yaml:1: is not UTF-8")
	contains(t, record(t, func(t T) { New(t, Flags("--no-such-flag")) }), "--no-such-flag")
}

func TestAHostThatCannotStartIsExplained(t *testing.T) {
	program := filepath.Join(t.TempDir(), "binnacle")
	t.Setenv("BINNACLE", program)
	_, err := startHost()
	contains(t, fmt.Sprint(err), program, "install Binnacle")

	write(t, program, "#!/bin/sh\necho 'no Java' >&2; exit 3")
	_, err = startHost()
	contains(t, fmt.Sprint(err), "exit status 3\nno Java")

	for _, versions := range []string{"all", "1.35,1.36"} {
		t.Setenv(versionVariable, versions)
		_, err = startHost()
		contains(t, fmt.Sprint(err), versions, "binnacle with-cluster -- go test")
	}
}

func TestAHostCanPrintMoreThanAPipeHolds(t *testing.T) {
	program := filepath.Join(t.TempDir(), "binnacle")
	t.Setenv("BINNACLE", program)
	write(t, program, "#!/bin/sh\necho '"+marker+"url token'; head -c 2000000 /dev/zero")
	h, err := startHost()
	if err != nil {
		t.Fatal(err)
	}
	deadline := time.AfterFunc(time.Minute, func() { _ = h.process.Process.Kill() })
	defer deadline.Stop()
	if err := h.process.Wait(); err != nil {
		t.Fatal("the host was blocked:", err)
	}
}

// send returns the status of a request with the control plane's kubeconfig.
func send(t T, plane *ControlPlane, method, path string) int {
	t.Helper()
	field := func(name string) []byte {
		encoded := regexp.MustCompile(name + `-data: (\S+)`).FindSubmatch(plane.Kubeconfig())[1]
		pem, err := base64.StdEncoding.DecodeString(string(encoded))
		check(t, "decode "+name, err)
		return pem
	}
	certificate, err := tls.X509KeyPair(field("client-certificate"), field("client-key"))
	check(t, "read the certificate", err)
	config := &tls.Config{Certificates: []tls.Certificate{certificate}, RootCAs: x509.NewCertPool()}
	config.RootCAs.AppendCertsFromPEM(field("certificate-authority"))
	request, err := http.NewRequest(method, plane.Server()+path, nil)
	check(t, "create the request", err)
	response, err := (&http.Transport{TLSClientConfig: config, DisableKeepAlives: true}).RoundTrip(request)
	check(t, "send the request", err)
	defer response.Body.Close()
	return response.StatusCode
}

// recorder is a test whose failures are recorded instead of reported.
type recorder struct {
	*testing.T
	output   strings.Builder
	failed   bool
	cleanups []func()
}

// record runs a test with its cleanups, and returns its output.
func record(t *testing.T, test func(T)) string {
	r := &recorder{T: t}
	done := make(chan struct{})
	go func() {
		defer close(done)
		defer func() {
			for _, cleanup := range slices.Backward(r.cleanups) {
				cleanup()
			}
		}()
		test(r)
	}()
	<-done
	return r.output.String()
}

func (r *recorder) Cleanup(cleanup func()) { r.cleanups = append(r.cleanups, cleanup) }

func (r *recorder) Failed() bool { return r.failed }

func (r *recorder) Logf(format string, args ...any) { fmt.Fprintf(&r.output, format+"\n", args...) }

func (r *recorder) Errorf(format string, args ...any) {
	r.failed = true
	r.Logf("error: "+format, args...)
}

func (r *recorder) Fatalf(format string, args ...any) {
	r.Errorf(format, args...)
	runtime.Goexit()
}

func contains(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			t.Errorf("%q is missing in:\n%s", part, text)
		}
	}
}

func write(t *testing.T, file, content string) {
	t.Helper()
	if err := os.WriteFile(file, []byte(content), 0o700); err != nil {
		t.Fatal(err)
	}
}
