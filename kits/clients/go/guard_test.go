package binnacletest

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"sync/atomic"
	"testing"
)

func TestMain(m *testing.M) {
	if os.Getenv("PRINT_KUBECONFIG") != "" {
		fmt.Print(os.Getenv("KUBECONFIG"))
		return
	}
	os.Exit(Guard(m))
}

type runner func() int

func (r runner) Run() int { return r() }

func TestTheGuardHidesTheUsersCluster(t *testing.T) {
	var requests atomic.Int32
	cluster := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { requests.Add(1) }))
	defer cluster.Close()
	home := t.TempDir()
	check(t, "create .kube", os.Mkdir(filepath.Join(home, ".kube"), 0o700))
	write(t, filepath.Join(home, ".kube", "config"), fmt.Sprintf(`
current-context: real
contexts: [{name: real, context: {cluster: real}}]
clusters: [{name: real, cluster: {server: %q}}]`, cluster.URL))
	t.Setenv("HOME", home)
	for _, name := range kubeconfigVariables {
		t.Setenv(name, "")
	}
	kubectl := func() string {
		output, err := exec.Command("kubectl", "get", "--raw", "/").CombinedOutput()
		return fmt.Sprint(string(output), err)
	}
	if output := kubectl(); requests.Swap(0) == 0 {
		t.Fatal("kubectl does not reach the cluster without the guard:", output)
	}
	t.Setenv("KUBERNETES_MASTER", cluster.URL)

	code := Guard(runner(func() int {
		contains(t, kubectl(), "hidden by binnacletest.Guard")
		return 7
	}))

	if code != 7 || requests.Load() != 0 || os.Getenv("KUBERNETES_MASTER") != "" {
		t.Errorf("got the code %d and %d requests, with KUBERNETES_MASTER=%s", code, requests.Load(), os.Getenv("KUBERNETES_MASTER"))
	}
}

func TestTheImportHidesTheUsersCluster(t *testing.T) {
	for variable, want := range map[string]string{"BINNACLE_GUARD=": hiddenKubeconfig, "BINNACLE_GUARD=false": "real"} {
		child := exec.Command(os.Args[0])
		child.Env = []string{"KUBECONFIG=real", "PRINT_KUBECONFIG=1", variable}
		if got, err := child.Output(); string(got) != want {
			t.Errorf("with %s, KUBECONFIG is %q: %v", variable, got, err)
		}
	}
}
