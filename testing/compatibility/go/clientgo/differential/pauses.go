package main

import (
	"math/rand/v2"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"
)

// pauseWindow leaves time for a few requests between the ends of two pauses. It is far below patience, so that a paused
// controller is not taken for one that never acts.
const pauseWindow = 800 * time.Millisecond

// pauseLimits has the longest pause for each type of replay. Long pauses change the order of the controllers, and short
// ones interleave their requests.
var pauseLimits = []time.Duration{pauseWindow, pauseWindow / 8, pauseWindow / 32}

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

// withPauses makes each process miss the start of an action, and then run and pause in turn for random times.
func (p *pausable) withPauses(act action) int {
	p.pausing.Lock()
	defer p.pausing.Unlock()
	var pauses sync.WaitGroup
	defer pauses.Wait()
	end, limit := time.Now().Add(pauseWindow), pauseLimits[rand.N(len(pauseLimits))]
	for _, process := range p.processes {
		check(syscall.Kill(process, syscall.SIGSTOP))
		pauses.Go(func() { stutter(process, limit, end) })
	}
	return act()
}

// stutter takes a paused process and leaves it running.
func stutter(process int, limit time.Duration, end time.Time) {
	for {
		time.Sleep(rand.N(limit))
		check(syscall.Kill(process, syscall.SIGCONT))
		if time.Until(end) < 2*limit {
			return
		}
		time.Sleep(rand.N(limit))
		check(syscall.Kill(process, syscall.SIGSTOP))
	}
}
