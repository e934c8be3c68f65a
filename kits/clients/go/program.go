package binnacletest

import (
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"
)

const (
	// programTimeout leaves time for "go run" to compile an operator.
	programTimeout = 5 * time.Minute
	stopTimeout    = 30 * time.Second
	pollInterval   = 20 * time.Millisecond
)

// ServiceAccountKubeconfig returns a kubeconfig with the permissions and the namespace of an
// existing ServiceAccount. Its token is valid for 136 years of the control plane's clock.
func (c *ControlPlane) ServiceAccountKubeconfig(namespace, name string) []byte {
	c.t.Helper()
	var created struct{ Kubeconfig string }
	body := fields{"namespace": namespace, "name": name}
	c.must("create a kubeconfig", http.MethodPost, "/service-account-kubeconfigs", body, &created)
	return []byte(created.Kubeconfig)
}

// A Program runs in place of a container. Call its methods from the test's goroutine.
type Program struct {
	t         T
	workload  string
	command   *exec.Cmd
	directory string
	exited    chan struct{}
}

// Run starts a local program in place of a workload's container, as "binnacle run" does with these
// flags. It stops the program after the test, and logs its last output if the test has failed.
//
//	plane.Run("deployment/operator", []string{"bin/manager"}, "--append-args").AwaitReady()
func (c *ControlPlane) Run(workload string, command []string, flags ...string) *Program {
	c.t.Helper()
	action := "run " + workload
	binnacle, err := findBinnacle()
	check(c.t, action, err)
	p := &Program{t: c.t, workload: workload, directory: c.t.TempDir(), exited: make(chan struct{})}
	output, err := os.Create(p.file("output"))
	check(c.t, action, err)
	defer output.Close()
	p.command = exec.Command(binnacle, "run", workload, "--kubeconfig="+c.KubeconfigPath(),
		"--ready-file="+p.file("ready"), "--owner-pid="+strconv.Itoa(os.Getpid()))
	p.command.Args = append(append(append(p.command.Args, flags...), "--"), command...)
	p.command.Stdout, p.command.Stderr = output, output
	check(c.t, action, p.command.Start())
	go func() {
		_ = p.command.Wait() // ProcessState has the result.
		close(p.exited)
	}()
	c.t.Cleanup(p.finish)
	return p
}

// AwaitReady waits until the pod is ready with this program, so that webhook calls reach it. The
// test fails if the program exits first, or after five minutes.
func (p *Program) AwaitReady() *Program {
	p.t.Helper()
	for deadline := time.Now().Add(programTimeout); ; {
		exited := p.exitsWithin(pollInterval)
		if _, err := os.Stat(p.file("ready")); err == nil {
			return p
		}
		if exited {
			p.t.Fatalf("binnacletest: the program for %s ended before it was ready: %v", p.workload, p.command.ProcessState)
		}
		if time.Now().After(deadline) {
			p.t.Fatalf("binnacletest: the program for %s is not ready after %v", p.workload, programTimeout)
		}
	}
}

// AwaitExit returns the program's exit code. The test fails after five minutes.
func (p *Program) AwaitExit() int {
	p.t.Helper()
	if !p.exitsWithin(programTimeout) {
		p.t.Fatalf("binnacletest: the program for %s still runs after %v", p.workload, programTimeout)
	}
	return p.command.ProcessState.ExitCode()
}

// Output returns what the program and "binnacle run" have printed so far.
func (p *Program) Output() string {
	p.t.Helper()
	text, err := os.ReadFile(p.file("output"))
	check(p.t, "read the program's output", err)
	return string(text)
}

// Stop sends SIGTERM, and waits up to 30 seconds for the program to exit.
func (p *Program) Stop() {
	_ = p.command.Process.Signal(syscall.SIGTERM) // Fails if it has exited.
	if !p.exitsWithin(stopTimeout) {
		_ = p.command.Process.Kill()
		<-p.exited
	}
}

func (p *Program) finish() {
	p.t.Helper()
	p.Stop()
	if p.t.Failed() {
		p.t.Logf("binnacletest: the last output for %s:\n%s", p.workload, strings.Join(lastLines(p.Output()), "\n"))
	}
}

func (p *Program) exitsWithin(timeout time.Duration) bool {
	select {
	case <-p.exited:
		return true
	case <-time.After(timeout):
		return false
	}
}

func (p *Program) file(name string) string {
	return filepath.Join(p.directory, name)
}
