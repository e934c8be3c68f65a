package binnacletest

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"sync"
	"time"
)

const (
	urlVariable     = "BINNACLE_CONTROL_URL"
	tokenVariable   = "BINNACLE_CONTROL_TOKEN"
	versionVariable = "BINNACLE_KUBERNETES_VERSION"
	controlPlanes   = "/v1/control-planes"
	responseTimeout = 2 * time.Minute

	// holder is the command of a host that this package starts. It ends with its standard input,
	// which the operating system closes when this process exits.
	holder = `echo "` + marker + `$` + urlVariable + ` $` + tokenVariable + `"; read -r _`
	marker = "binnacletest: "
)

// client uses no proxy and follows no redirect, so that only the host sees the token. It keeps no
// idle connections, whose goroutines a leak detector would report.
var client = &http.Client{
	Transport:     &http.Transport{DisableKeepAlives: true},
	CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
}

// host is a Binnacle process that serves the control API.
type host struct {
	url, token string

	// process and log are set if this package started the host. The reference to the process keeps
	// the garbage collector from closing its standard input.
	process *exec.Cmd
	log     *os.File
}

var ownHost = sync.OnceValues(startHost)

// findHost returns the host of the environment, or else the one of this process.
func findHost() (*host, error) {
	if h := environmentHost(); h != nil {
		return h, nil
	}
	// The result cache of "go test" depends only on the variables that the test itself looks up.
	for _, name := range []string{"KUBERNETES_VERSION", "FEATURE_GATES", "RUNTIME_CONFIG"} {
		os.Getenv("BINNACLE_" + name)
	}
	return ownHost()
}

// environmentHost returns the host that runs the tests as its command, or nil.
func environmentHost() *host {
	url := os.Getenv(urlVariable)
	if url == "" {
		return nil
	}
	return &host{url: strings.TrimSuffix(url, "/"), token: os.Getenv(tokenVariable)}
}

func findBinnacle() (string, error) {
	program, err := exec.LookPath(cmp.Or(os.Getenv("BINNACLE"), "binnacle"))
	if err != nil {
		return "", fmt.Errorf("%w; install Binnacle, or set BINNACLE to the path of its program", err)
	}
	return program, nil
}

func startHost() (*host, error) {
	// The host would run its command once for each version, but the tests would see only the first.
	if versions := os.Getenv(versionVariable); strings.Contains(versions, ",") || strings.TrimSpace(versions) == "all" {
		return nil, fmt.Errorf(`%s is %q; to test several versions, run "binnacle with-cluster -- go test"`, versionVariable, versions)
	}
	program, err := findBinnacle()
	if err != nil {
		return nil, err
	}
	// The host inherits no stream of the test, because "go test" waits until those are closed.
	log, err := os.CreateTemp("", "binnacletest")
	if err != nil {
		return nil, err
	}
	defer os.Remove(log.Name())
	h := &host{process: exec.Command(program, "with-cluster", "--", "sh", "-c", holder), log: log}
	h.process.Stderr = log
	_, stdinErr := h.process.StdinPipe()
	stdout, stdoutErr := h.process.StdoutPipe()
	if err := errors.Join(stdinErr, stdoutErr); err != nil {
		return nil, err
	}
	if err := h.process.Start(); err != nil {
		return nil, err
	}
	for lines := bufio.NewScanner(stdout); lines.Scan(); {
		if values, found := strings.CutPrefix(lines.Text(), marker); found {
			h.url, h.token, _ = strings.Cut(values, " ")
			// The JVM can log to standard output at any time, and would block if nobody read it. Unlike
			// a goroutine, cat is invisible to leak detectors. It exits with the host.
			drain := exec.Command("cat")
			drain.Stdin, drain.Stdout = stdout, log
			return h, drain.Start()
		}
	}
	_ = h.process.Wait() // ProcessState also describes an exit with status 0.
	return nil, fmt.Errorf("%s with-cluster did not start: %v%s", program, h.process.ProcessState, h.output())
}

// output returns what a host that this package started has logged, to be appended to an error.
func (h *host) output() string {
	if h.log == nil {
		return ""
	}
	text, _ := io.ReadAll(io.NewSectionReader(h.log, 0, 1<<20))
	return strings.TrimRight("\n"+string(text), "\n")
}

// call sends a request to the control API. The body and the result may be nil.
func (h *host) call(method, path string, body, result any) error {
	return h.callWithin(responseTimeout, method, path, body, result)
}

func (h *host) callWithin(timeout time.Duration, method, path string, body, result any) error {
	var content []byte
	if body != nil {
		var err error
		if content, err = json.Marshal(body); err != nil {
			return err
		}
	}
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, method, h.url+controlPlanes+path, bytes.NewReader(content))
	if err != nil {
		return fmt.Errorf("%s: %w", urlVariable, err)
	}
	request.Header.Set("Authorization", "Bearer "+h.token)
	if body != nil {
		request.Header.Set("Content-Type", "application/json")
	}
	response, err := client.Do(request)
	if errors.Is(err, context.DeadlineExceeded) {
		return fmt.Errorf("the host did not respond within %v%s", timeout, h.output())
	}
	if err != nil {
		return fmt.Errorf("cannot reach the host: %w%s", err, h.output())
	}
	defer response.Body.Close()
	if response.StatusCode >= http.StatusMultipleChoices {
		var failure struct{ Message string }
		_ = json.NewDecoder(response.Body).Decode(&failure) // The status is enough to report.
		return fmt.Errorf("%s (%s)", cmp.Or(failure.Message, "no message"), response.Status)
	}
	if result == nil {
		return nil
	}
	return json.NewDecoder(response.Body).Decode(result)
}
