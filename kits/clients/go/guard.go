package binnacletest

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

// guardKubeconfig selects a context that does not exist, whose name is then in the clients' errors.
// With an empty file, kubectl would connect to localhost:8080.
const guardKubeconfig = `apiVersion: v1
kind: Config
current-context: hidden by binnacletest.Guard; use the Kubeconfig of the test's control plane
`

// The same variables as in "binnacle with-cluster": those that clients prefer to a kubeconfig, and
// those that name one.
var (
	otherCluster = regexp.MustCompile("^(KUBERNETES_(SERVICE_HOST|SERVICE_PORT|MASTER|AUTH_.*|CERTS_.*)" +
		"|HELM_KUBE.*|K8S_AUTH_.*|BINNACLE_CONTEXT" +
		"|KUBE_(CONFIG_PATHS|CTX|CTX_.*|HOST|USER|PASSWORD|TOKEN|INSECURE|PROXY_URL|TLS_SERVER_NAME|.*_DATA))$")
	kubeconfigVariables = []string{"KUBECONFIG", "KUBE_CONFIG_PATH", "K8S_AUTH_KUBECONFIG", "BINNACLE_KUBECONFIG"}
)

// Guard runs the tests with the user's kubeconfig and a Pod's service account hidden, and returns
// their exit code. Clients with the default configuration, such as that of ctrl.GetConfig, and
// programs such as kubectl then fail instead of reaching a real cluster.
//
//	func TestMain(m *testing.M) {
//		os.Exit(binnacletest.Guard(m))
//	}
//
// It changes the environment of the process for good. It does not cover configuration that a
// package loads when it is initialized, or from an explicit path such as ~/.kube/config.
func Guard(m interface{ Run() int }) int {
	directory, err := os.MkdirTemp("", "binnacletest-guard-")
	if err == nil {
		defer os.RemoveAll(directory)
		err = hideClusters(directory)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "binnacletest: cannot hide the kubeconfig:", err)
		return 1
	}
	return m.Run()
}

func hideClusters(directory string) error {
	kubeconfig, err := filepath.Abs(filepath.Join(directory, "kubeconfig"))
	if err != nil {
		return err
	}
	err = os.WriteFile(kubeconfig, []byte(guardKubeconfig), 0o600)
	for _, variable := range os.Environ() {
		if name, _, _ := strings.Cut(variable, "="); otherCluster.MatchString(name) {
			err = errors.Join(err, os.Unsetenv(name))
		}
	}
	for _, name := range kubeconfigVariables {
		err = errors.Join(err, os.Setenv(name, kubeconfig))
	}
	return err
}
