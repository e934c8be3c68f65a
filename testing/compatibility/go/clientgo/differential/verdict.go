package main

import (
	"regexp"
	"slices"
	"sync"
)

type verdict string

const (
	same verdict = "same"
	// kubernetesVaries means that Kubernetes itself has more than one result: pods tie, or its controllers race.
	kubernetesVaries verdict = "Kubernetes varies"
	// documented means that one of the divergences explains the difference.
	documented verdict = "documented"
	// rare means that most repetitions did not show the difference: a race in either cluster, or in this program.
	rare      verdict = "rare"
	different verdict = "DIFFERENT"
)

const repeats = 4

// judge runs a scenario, and repeats it up to its first difference to tell a fault from chance.
func (p *pair) judge(s scenario) (verdict, outcome) {
	first := p.run(s)
	if len(first.differences) == 0 {
		return same, first
	}
	last := len(first.references) - 1
	if isDaemonSetTie(first) || isRaceWithForegroundFinalizer(first) {
		return kubernetesVaries, first
	}
	if isDocumented(first) {
		return documented, first
	}
	recurrences := 0
	for range repeats {
		again := p.run(s.upTo(first.step))
		reached := min(last, len(again.references)-1)
		if slices.ContainsFunc(compare(again.references[reached], first.references[reached]), first.concerns) {
			return kubernetesVaries, first
		}
		if slices.Contains(again.differences, first.differences[0]) {
			recurrences++
		}
	}
	if recurrences < repeats/2 {
		return rare, first
	}
	return different, first
}

var placement = regexp.MustCompile(`\$NS-[abc]\b|,"topology.kubernetes.io/zone":"\w+"`)

// isDaemonSetTie reports whether a rollout has only reached other nodes. Repetitions seldom reveal this tie, because
// Kubernetes takes the nodes in the order of a small Go map, which is mostly the same.
func isDaemonSetTie(first outcome) bool {
	reference := first.reference()
	withoutPlacement := func(o canonicalObject) string { return placement.ReplaceAllString(o.text, "") }
	ours, theirs := subtract(first.subject.objects, reference.objects, withoutPlacement)
	return len(reference.ofKind("DaemonSet")) > 0 && len(ours)+len(theirs) == 0 && first.differences[0].kind == "Pod"
}

// isRaceWithForegroundFinalizer reports whether one cluster has kept a dependent that does not block its owner. Both
// garbage collectors remove the owner's foregroundDeletion finalizer while they check such a dependent. If the finalizer
// goes first and another one holds the owner, the dependent stays. Repetitions seldom reveal this race.
func isRaceWithForegroundFinalizer(first outcome) bool {
	d, keeper := first.differences[0], first.subject
	if d.subject == absent {
		keeper = first.reference()
	}
	if get[string](first.cause, "with", "propagationPolicy") != "Foreground" || d.path != "object" {
		return false
	}
	isHeld := func(reference any) bool {
		return reference.(object)["blockOwnerDeletion"] != true && slices.ContainsFunc(keeper.objects, func(o canonicalObject) bool {
			return get[any](o.actual, "metadata", "uid") == reference.(object)["uid"] &&
				o.isBeingDeleted() && !o.waitsForDependents()
		})
	}
	return slices.ContainsFunc(keeper.ofKind(d.kind), func(o canonicalObject) bool {
		return o.alias == d.name && slices.ContainsFunc(get[[]any](o.actual, "metadata", "ownerReferences"), isHeld)
	})
}

// runAll runs a few scenarios at a time, and reports which of them show the difference.
func (p *pair) runAll(scenarios []scenario, signature string) []bool {
	const atOnce = 8
	shows := make([]bool, len(scenarios))
	slots := make(chan struct{}, atOnce)
	var runs sync.WaitGroup
	for i, s := range scenarios {
		slots <- struct{}{}
		runs.Go(func() {
			shows[i] = p.run(s).signature() == signature
			<-slots
		})
	}
	runs.Wait()
	return shows
}
