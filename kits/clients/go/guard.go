package binnacletest

import (
	"errors"
	"fmt"
	"os"
	"regexp"
	"strings"
)

// hiddenKubeconfig cannot be opened, so clients fail with this path in their error. If it were only
// missing, kubectl would connect to localhost:8080.
const hiddenKubeconfig = os.DevNull + "/hidden by binnacletest.Guard; use the Kubeconfig of the test's control plane, " +
	"or set BINNACLE_GUARD=false"

// The same variables as in "binnacle with-cluster": those that clients prefer to a kubeconfig, and
// those that name one.
var (
	otherCluster = regexp.MustCompile("^(KUBERNETES_(SERVICE_HOST|SERVICE_PORT|MASTER|AUTH_.*|CERTS_.*)" +
		"|HELM_KUBE.*|K8S_AUTH_.*|BINNACLE_CONTEXT" +
		"|KUBE_(CONFIG_PATHS|CTX|CTX_.*|HOST|USER|PASSWORD|TOKEN|INSECURE|PROXY_URL|TLS_SERVER_NAME|.*_DATA))$")
	kubeconfigVariables = []string{"KUBECONFIG", "KUBE_CONFIG_PATH", "K8S_AUTH_KUBECONFIG", "BINNACLE_KUBECONFIG"}
)

// This runs before any package that imports this one can create a client.
func init() {
	// "binnacle with-cluster" and "binnacle envtest" have already chosen what the tests may use.
	kubeconfig := os.Getenv("KUBECONFIG")
	isWrapped := kubeconfig != "" && kubeconfig == os.Getenv("BINNACLE_KUBECONFIG") && os.Getenv("BINNACLE_CONTROL_URL") != ""
	if !isWrapped {
		hideClusters()
	}
}

// Guard runs the tests with every default cluster hidden, and returns their exit code.
//
// Importing this package already hides the user's kubeconfig and a Pod's service account, unless
// BINNACLE_GUARD is false. Guard also hides the cluster of "binnacle with-cluster", so that a client
// with the default configuration, such as that of ctrl.GetConfig, fails there too.
//
//	func TestMain(m *testing.M) {
//		os.Exit(binnacletest.Guard(m))
//	}
//
// Neither covers an explicit path such as ~/.kube/config.
func Guard(m interface{ Run() int }) int {
	hideClusters()
	return m.Run()
}

func hideClusters() {
	if os.Getenv("BINNACLE_GUARD") == "false" {
		return
	}
	var err error
	for _, variable := range os.Environ() {
		if name, _, _ := strings.Cut(variable, "="); otherCluster.MatchString(name) {
			err = errors.Join(err, os.Unsetenv(name))
		}
	}
	for _, name := range kubeconfigVariables {
		err = errors.Join(err, os.Setenv(name, hiddenKubeconfig))
	}
	if err != nil {
		panic(fmt.Errorf("binnacletest: cannot hide the kubeconfig: %w", err))
	}
}
