package main

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

const (
	pollPeriod = 100 * time.Millisecond
	// patience is how long two clusters that differ must write nothing for the difference to count. It is longer than
	// the periodic passes of kube-controller-manager, as configured, and shorter than Binnacle's, which would hide a
	// missed trigger.
	patience = 6 * time.Second
	// settleLimit ends the wait for a cluster that never stops writing.
	settleLimit = time.Minute

	endlessWrites, settled = "endless writes", "settled"
)

// testbed is the clusters.
type testbed struct {
	subject, reference *cluster
	pausable           *pausable
	runs, comparisons  atomic.Int64
}

func newTestbed(subject, reference *cluster, pausable *pausable) *testbed {
	t := &testbed{subject: subject, reference: reference, pausable: pausable}
	for _, c := range t.all() {
		c.canary = startCanary(newSandbox(c, t.newNamespace()))
	}
	return t
}

func (t *testbed) all() []*cluster {
	return []*cluster{t.subject, t.reference, t.pausable.cluster}
}

func (t *testbed) close() {
	for _, c := range t.all() {
		c.canary.box.close()
	}
}

// subject is what Kubernetes is compared with: a sandbox in Binnacle, or the recording of one.
type subject interface {
	plan(step) []action
	snapshot() snapshot
	changedAt() time.Time
	caughtUpTo() time.Time
	resync() bool
}

// run takes Binnacle and Kubernetes through a scenario.
func (t *testbed) run(s scenario) outcome {
	namespace := t.newNamespace()
	ours, theirs := newSandbox(t.subject, namespace), newSandbox(t.reference, namespace)
	defer both(ours.close, theirs.close)
	l := &lockstep{ours: ours, theirs: theirs, perform: atOnce}
	l.run(s)
	t.comparisons.Add(int64(len(l.history)))
	return l.outcome
}

// replay takes only Kubernetes through a scenario again, and compares it with what Binnacle did in an earlier run.
func (t *testbed) replay(s scenario, earlier outcome) outcome {
	return t.replayOn(t.reference, s, earlier, atOnce)
}

// replayWithPauses is a replay whose controllers are late for the action after which the earlier run differed.
func (t *testbed) replayWithPauses(s scenario, earlier outcome) outcome {
	remaining := len(earlier.history)
	return t.replayOn(t.pausable.cluster, s, earlier, func(act action) int {
		if remaining--; remaining > 0 {
			return act()
		}
		return t.pausable.withPauses(act)
	})
}

func (t *testbed) replayOn(c *cluster, s scenario, earlier outcome, perform func(action) int) outcome {
	theirs := newSandbox(c, t.newNamespace())
	defer theirs.close()
	l := &lockstep{ours: &recording{remaining: earlier.history}, theirs: theirs, perform: perform}
	l.run(s.upTo(earlier.step))
	return l.outcome
}

func atOnce(act action) int {
	return act()
}

func (t *testbed) newNamespace() string {
	return fmt.Sprintf("run%d%06dx", os.Getpid(), t.runs.Add(1))
}

// lockstep is one run. It does one action at a time, and compares the clusters after each.
type lockstep struct {
	ours   subject
	theirs *sandbox
	// perform does each action of Kubernetes.
	perform func(action) int
	outcome
}

func (l *lockstep) run(s scenario) {
	for i, raw := range s.Steps {
		current := parseStep(raw, l.theirs.namespace)
		ours, theirs := l.ours.plan(current), l.theirs.plan(parseStep(raw, l.theirs.namespace))
		for j := range min(len(ours), len(theirs)) {
			l.step, l.cause, l.previous = i, raw, l.reference
			var ourStatus, theirStatus int
			both(func() { ourStatus = ours[j]() }, func() { theirStatus = l.perform(theirs[j]) })
			l.settleWithResync(cmp.Or(time.Duration(current.Quiet)*time.Second, s.Quiet))
			// Whether a deletion returns 200 or 202 depends on how soon a controller removes a finalizer.
			if ourStatus/100 != theirStatus/100 {
				response := difference{current.Kind, current.Name, "response", fmt.Sprint(ourStatus), fmt.Sprint(theirStatus)}
				l.differences = append(l.differences, response)
			}
			l.history = append(l.history, result{ourStatus, l.subject})
			if len(l.differences) > 0 {
				return
			}
		}
	}
}

// settleWithResync leaves the differences that remain after a resync of Kubernetes. Binnacle resyncs only if the
// first resync has caused all of them, as when it restores Endpoints that a step has overwritten.
func (l *lockstep) settleWithResync(quiet time.Duration) {
	l.outcome = l.settle(quiet)
	before := l.outcome
	if len(before.differences) == 0 || !l.theirs.resync() {
		return
	}
	l.outcome = l.settle(quiet)
	if len(l.differences) > 0 && !slices.ContainsFunc(l.differences, before.concerns) && l.ours.resync() {
		l.outcome = l.settle(quiet)
	}
}

// settle waits until both clusters are quiet and equal, or until it is clear that they stay different.
func (l *lockstep) settle(quiet time.Duration) outcome {
	start := time.Now()
	var comparedAt time.Time
	found := l.outcome
	for range time.Tick(pollPeriod) {
		changedAt := slices.MaxFunc([]time.Time{start, l.ours.changedAt(), l.theirs.changedAt()}, time.Time.Compare)
		if time.Since(start) > settleLimit+quiet {
			break
		}
		idle := min(l.ours.caughtUpTo().Sub(changedAt), l.theirs.caughtUpTo().Sub(changedAt))
		if idle < quiet {
			continue
		}
		if changedAt != comparedAt {
			comparedAt, found = changedAt, l.compared(l.ours.snapshot(), l.theirs.snapshot())
		}
		if len(found.differences) == 0 || idle > quiet+patience {
			return found
		}
	}
	found.subject = l.ours.snapshot()
	found.differences = []difference{{"Namespace", placeholder, "activity", activityOf(l.ours), activityOf(l.theirs)}}
	return found
}

func activityOf(s subject) string {
	if time.Since(s.changedAt()) < settleLimit/2 {
		return endlessWrites
	}
	return settled
}

func both(first, second func()) {
	var group sync.WaitGroup
	group.Go(first)
	second()
	group.Wait()
}
