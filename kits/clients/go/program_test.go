package binnacletest

import (
	"strings"
	"testing"
)

func TestAProgramReplacesAContainer(t *testing.T) {
	plane := New(t)
	plane.ApplyYAML(`
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  containers: [{name: web, image: web, args: [sky], env: [{name: COLOR, value: blue}]}]
`)
	script := `echo "$COLOR $0"; exit 3`
	program := plane.Run("pod/web", []string{"sh", "-c", script}, "--append-args")
	if code := program.AwaitExit(); code != 3 || !strings.Contains(program.Output(), "blue sky\n") {
		t.Errorf("exit code %d", code)
	}
	program = plane.Run("pod/web", []string{"sleep", "600"}).AwaitReady()
	program.Stop()
	if code := program.AwaitExit(); code != 143 {
		t.Errorf("exit code %d after SIGTERM", code)
	}
}

func TestAServiceAccountKubeconfigHasItsNamespace(t *testing.T) {
	kubeconfig := string(New(t).ServiceAccountKubeconfig("kube-public", "default"))
	if !strings.Contains(kubeconfig, "kube-public") || strings.Contains(kubeconfig, "client-key") {
		t.Errorf("kubeconfig:\n%s", kubeconfig)
	}
}
