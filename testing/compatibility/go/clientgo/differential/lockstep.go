package main

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strings"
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
)

// pair is the two clusters.
type pair struct {
	subject, reference *cluster
	runs, comparisons  atomic.Int64
}

// outcome is how a run ended: at its first difference, or after its last step.
type outcome struct {
	step        int
	cause       object
	differences []difference
	// references has the state of the Kubernetes cluster after each action.
	references []snapshot
	// subject is the state of the Binnacle cluster at the difference.
	subject snapshot
}

func (o outcome) signature() string {
	if len(o.differences) == 0 {
		return ""
	}
	return o.differences[0].signature()
}

// reference returns the state of the Kubernetes cluster at the difference.
func (o outcome) reference() snapshot {
	return o.references[len(o.references)-1]
}

// previous returns the state of the Kubernetes cluster before the action that caused the difference.
func (o outcome) previous() snapshot {
	if len(o.references) < 2 {
		return snapshot{}
	}
	return o.references[len(o.references)-2]
}

// concerns reports whether another difference is about the same object as one of the outcome's.
func (o outcome) concerns(other difference) bool {
	return slices.ContainsFunc(o.differences, func(d difference) bool { return d.kind == other.kind && d.name == other.name })
}

func (o outcome) describe() string {
	const shown = 6
	var text strings.Builder
	fmt.Fprintf(&text, "  after step %d, %s %s\n", o.step+1, o.cause["do"], get[string](o.cause, "kind"))
	for _, d := range o.differences[:min(shown, len(o.differences))] {
		fmt.Fprintf(&text, "  %s\n", d)
	}
	return text.String()
}

// run takes both clusters through a scenario, one action at a time, and compares them after each.
func (p *pair) run(s scenario) outcome {
	namespace := fmt.Sprintf("run%d%06dx", os.Getpid(), p.runs.Add(1))
	subject, reference := newSandbox(p.subject, namespace), newSandbox(p.reference, namespace)
	defer both(subject.close, reference.close)
	var references []snapshot
	for i, raw := range s.Steps {
		current := parseStep(raw, namespace)
		verb := verbs[current.Do]
		ours, theirs := verb(subject, current), verb(reference, parseStep(raw, namespace))
		quiet := cmp.Or(time.Duration(current.Quiet)*time.Second, s.Quiet)
		for j := range min(len(ours), len(theirs)) {
			var ourStatus, theirStatus int
			both(func() { ourStatus = ours[j]() }, func() { theirStatus = theirs[j]() })
			found := p.settleWithResync(subject, reference, quiet)
			// Whether a deletion returns 200 or 202 depends on how soon a controller removes a finalizer.
			if ourStatus/100 != theirStatus/100 {
				found = append(found, difference{current.Kind, current.Name, "response", fmt.Sprint(ourStatus), fmt.Sprint(theirStatus)})
			}
			references = append(references, reference.snapshot())
			if len(found) > 0 {
				return outcome{i, raw, found, references, subject.snapshot()}
			}
		}
	}
	return outcome{references: references}
}

// settleWithResync returns the differences that remain after a resync of Kubernetes. Binnacle resyncs only if the
// first resync has caused all of them, as when it restores Endpoints that a step has overwritten.
func (p *pair) settleWithResync(subject, reference *sandbox, quiet time.Duration) []difference {
	before := p.settle(subject, reference, quiet)
	if len(before) == 0 || !reference.resync() {
		return before
	}
	after := p.settle(subject, reference, quiet)
	if len(after) == 0 || slices.ContainsFunc(after, outcome{differences: before}.concerns) {
		return after
	}
	subject.resync()
	return p.settle(subject, reference, quiet)
}

// settle waits until both sandboxes are quiet and equal, or until it is clear that they stay different.
func (p *pair) settle(subject, reference *sandbox, quiet time.Duration) []difference {
	p.comparisons.Add(1)
	start := time.Now()
	var comparedAt time.Time
	var found []difference
	for range time.Tick(pollPeriod) {
		changedAt := slices.MaxFunc([]time.Time{start, subject.changedAt(), reference.changedAt()}, time.Time.Compare)
		if time.Since(start) > settleLimit+quiet {
			break
		}
		if time.Since(changedAt) < quiet {
			continue
		}
		if changedAt != comparedAt {
			comparedAt, found = changedAt, compare(subject.snapshot(), reference.snapshot())
		}
		if len(found) == 0 || time.Since(changedAt) > quiet+patience {
			return found
		}
	}
	return []difference{{"Namespace", placeholder, "activity", activityOf(subject), activityOf(reference)}}
}

func activityOf(b *sandbox) string {
	if time.Since(b.changedAt()) < settleLimit/2 {
		return "endless writes"
	}
	return "settled"
}

func both(first, second func()) {
	var group sync.WaitGroup
	group.Go(first)
	second()
	group.Wait()
}
