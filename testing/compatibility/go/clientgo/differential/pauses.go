package main

import (
	"math/rand/v2"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"
)

// longestPause leaves time for a few requests between the ends of two pauses. It is far below patience, so that a paused
// controller is not taken for one that never acts.
const longestPause = 800 * time.Millisecond

// pausable is a Kubernetes cluster with one process for each controller. In a single process, all controllers get a
// change at the same moment, so the one that needs fewer requests wins nearly every race.
type pausable struct {
	*cluster
	processes []int
	// pausing keeps one replay from ending the pauses of another.
	pausing sync.Mutex
}

func connectPausable(kubeconfig, processIDs string) *pausable {
	p := &pausable{cluster: connect(kubeconfig)}
	for id := range strings.SplitSeq(processIDs, ",") {
		// A negative ID would signal a whole process group.
		p.processes = append(p.processes, int(must(strconv.ParseUint(id, 10, 31))))
	}
	return p
}

// withPauses makes each process miss the start of an action, and catch up after a random time.
func (p *pausable) withPauses(act action) int {
	p.pausing.Lock()
	defer p.pausing.Unlock()
	var pauses sync.WaitGroup
	defer pauses.Wait()
	for _, process := range p.processes {
		check(syscall.Kill(process, syscall.SIGSTOP))
		pauses.Go(func() {
			time.Sleep(rand.N(longestPause))
			check(syscall.Kill(process, syscall.SIGCONT))
		})
	}
	return act()
}
