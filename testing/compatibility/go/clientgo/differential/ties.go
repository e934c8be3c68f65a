package main

import (
	"maps"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// ties explain choices that Kubernetes leaves to chance, but makes the same way so often that a replay seldom shows
// another result, and one loop in Kubernetes. The clusters have other objects afterwards, so the scenario ends.
var ties = []explanation{
	isOrderOfDaemonSetRollout,
	isRaceWithForegroundFinalizer,
	isVictimAmongUnstartedPods,
	isRaceOfAdoptionWithScheduler,
	isRaceOfScalingWithRollout,
	isRecreatedOldPod,
	isEndlessReplacement,
}

func (o outcome) unexplained() []difference {
	return o.without(ties...)
}

// deletion has the paths that differ if only one cluster has deleted an object.
var deletion = []string{"object", ".metadata.deletionTimestamp", ".metadata.deletionGracePeriodSeconds"}

var (
	nodeName  = regexp.MustCompile(`\$NS-[abc]\b`)
	placement = regexp.MustCompile(nodeName.String() + `|,"topology.kubernetes.io/zone":"\w+"`)
)

// isOrderOfDaemonSetRollout: a rollout has come equally far on the same nodes, but has taken them in another order.
// Kubernetes uses the order of a small Go map.
func isOrderOfDaemonSetRollout(o outcome, d difference) bool {
	withoutPlacement := func(pod canonicalObject) string { return placement.ReplaceAllString(pod.text, "") }
	ours, theirs := subtract(o.subject.ofKind("Pod"), o.reference.ofKind("Pod"), withoutPlacement)
	isRollingOut := slices.ContainsFunc(o.reference.ofKind("DaemonSet"), func(set canonicalObject) bool {
		return get[float64](set.actual, "status", "updatedNumberScheduled") < get[float64](set.actual, "status", "desiredNumberScheduled")
	})
	return d.kind == "Pod" && strings.HasPrefix(d.path, ".") && isRollingOut && len(ours)+len(theirs) == 0 &&
		maps.Equal(nodesWithPods(o.subject), nodesWithPods(o.reference))
}

func nodesWithPods(s snapshot) map[string]bool {
	nodes := map[string]bool{}
	for _, pod := range s.ofKind("Pod") {
		nodes[nodeName.FindString(pod.text)] = true
	}
	return nodes
}

// isRaceWithForegroundFinalizer: one cluster has kept a dependent that does not block its owner, and the objects that
// the dependent owns. Both garbage collectors remove the owner's foregroundDeletion finalizer while they check such a
// dependent. If the finalizer goes first and another one holds the owner, the dependent stays.
func isRaceWithForegroundFinalizer(o outcome, d difference) bool {
	keeper := o.subject
	if d.path == "object" && d.subject == absent || d.path != "object" && d.reference == absent {
		keeper = o.reference
	}
	var kept []canonicalObject
	for _, dependent := range keeper.objects {
		if !dependent.isBeingDeleted() && slices.ContainsFunc(keeper.ownersOf(dependent), func(owner canonicalObject) bool {
			return owner.isBeingDeleted() && !owner.waitsForDependents() && !dependent.blocks(owner)
		}) {
			kept = append(kept, dependent)
		}
	}
	return get[string](o.cause, "with", "propagationPolicy") == "Foreground" && d.isAt(deletion...) &&
		slices.ContainsFunc(keeper.withDependents(kept), d.isAbout)
}

// isVictimAmongUnstartedPods: pods with one priority and without a start time tie, and each scheduler has preempted
// another one.
func isVictimAmongUnstartedPods(o outcome, d difference) bool {
	ours, theirs := subtract(victims(o.previous, o.subject), victims(o.previous, o.reference), canonicalObject.uid)
	chosen := slices.Concat(ours, theirs)
	// A scheduler writes nothing to a victim that was terminating already.
	if len(chosen) == 1 {
		chosen = append(chosen, slices.DeleteFunc(o.previous.ofKind("Pod"), func(pod canonicalObject) bool {
			return !pod.isBeingDeleted() || pod.uid() == chosen[0].uid() ||
				get[string](pod.actual, "spec", "nodeName") != get[string](chosen[0].actual, "spec", "nodeName") || !isPeer(pod, chosen[0])
		})...)
	} else if len(ours) == 0 || len(theirs) == 0 {
		return false
	}
	if len(chosen) < 2 || slices.ContainsFunc(chosen, func(pod canonicalObject) bool { return !isPeer(pod, chosen[0]) }) {
		return false
	}
	if slices.ContainsFunc(chosen, d.isAbout) {
		return d.isAt(deletion...) || d.isAt(".status.conditions[DisruptionTarget]", "Event Preempted") ||
			strings.HasSuffix(d.path, ".observedGeneration")
	}
	if d.kind != "Pod" || d.name != o.created("Pod") {
		return false
	}
	// The victim makes room before it is gone if it only counts toward a topology spread.
	isSpread := o.reference.has("Pod", d.name, func(pod canonicalObject) bool {
		return len(get[[]any](pod.actual, "spec", "topologySpreadConstraints")) > 0
	})
	if isSpread || slices.ContainsFunc(chosen, hasNoGracePeriod) {
		return d.isAt(".spec.nodeName", ".status.nominatedNodeName", "Event Scheduled", ".metadata.labels.topology.kubernetes.io/zone") ||
			strings.HasPrefix(d.path, ".status.conditions[PodScheduled]")
	}
	return d.path == ".status.nominatedNodeName" && d.subject != absent && d.reference != absent
}

// victims returns the earlier state of the pods that a scheduler has preempted since.
func victims(before, after snapshot) []canonicalObject {
	isPreempted := func(pod canonicalObject) bool {
		return pod.condition("DisruptionTarget")["reason"] == "PreemptionByScheduler"
	}
	return slices.DeleteFunc(before.ofKind("Pod"), func(pod canonicalObject) bool {
		isGone := !slices.ContainsFunc(after.ofKind("Pod"), func(other canonicalObject) bool { return other.alias == pod.alias })
		return isPreempted(pod) || !(after.has("Pod", pod.alias, isPreempted) || isGone && hasNoGracePeriod(pod))
	})
}

// isPeer reports whether a pod has not started and has the priority of another.
func isPeer(pod, other canonicalObject) bool {
	return get[any](pod.actual, "status", "startTime") == nil &&
		get[float64](pod.actual, "spec", "priority") == get[float64](other.actual, "spec", "priority")
}

func hasNoGracePeriod(pod canonicalObject) bool {
	return get[any](pod.actual, "spec", "terminationGracePeriodSeconds") == 0.0
}

// isRaceOfAdoptionWithScheduler: a new pod is one too many for the controller that adopts it. If the scheduler binds the
// pod first, its deletion is graceful, and another pod that has not started can be deleted instead.
func isRaceOfAdoptionWithScheduler(o outcome, d difference) bool {
	name := o.created("Pod")
	isAdopted := func(pod canonicalObject) bool { return len(pod.owners()) > 0 }
	phases := activePhases(o.previous)
	if !o.concerns(difference{kind: "Pod", name: name}) || !o.subject.has("Pod", name, isAdopted) && !o.reference.has("Pod", name, isAdopted) ||
		!maps.Equal(phases, activePhases(o.subject)) || !maps.Equal(phases, activePhases(o.reference)) {
		return false
	}
	switch {
	case d.kind == "Pod":
		isPending := func(pod canonicalObject) bool { return phaseOf(pod) == "Pending" }
		return (d.name == name || o.previous.has("Pod", d.name, isPending)) &&
			(d.isAt(deletion...) || d.name == name && d.path == "Event Scheduled")
	case d.path == "Event SuccessfulDelete":
		return strings.Contains(d.subject+d.reference, "Deleted pod: ")
	default:
		// These count the terminating pod.
		return d.isAt(".status.terminatingReplicas", ".status.expectedPods") && math.Abs(number(d.subject)-number(d.reference)) == 1
	}
}

// isRaceOfScalingWithRollout: if one request scales a Deployment up and changes its template, an old ReplicaSet grows and
// shrinks again at once. Of its new pods, those that the scheduler has bound in between are left terminating.
func isRaceOfScalingWithRollout(o outcome, d difference) bool {
	spec := get[object](o.cause, "with", "spec")
	scalesUp := slices.ContainsFunc(o.previous.ofKind("Deployment"), func(deployment canonicalObject) bool {
		return get[float64](deployment.actual, "spec", "replicas") < number(toJSON(spec["replicas"]))
	})
	if o.cause["do"] != "patch" || o.cause["kind"] != "Deployment" || !scalesUp || spec["template"] == nil {
		return false
	}
	ours, theirs := subtract(o.subject.ofKind("Pod"), o.reference.ofKind("Pod"), func(pod canonicalObject) string { return pod.text })
	isOtherPod := func(pod canonicalObject) bool { return !pod.isBeingDeleted() || phaseOf(pod) != "Pending" }
	if slices.ContainsFunc(slices.Concat(ours, theirs), isOtherPod) {
		return false
	}
	return d.kind == "Pod" && d.path == "object" ||
		d.path == ".status.terminatingReplicas" && d.subject != absent && int(number(d.subject)-number(d.reference)) == len(ours)-len(theirs)
}

// activePhases counts the pods that are not being deleted, by phase.
func activePhases(s snapshot) map[string]int {
	counts := map[string]int{}
	for _, pod := range s.ofKind("Pod") {
		if !pod.isBeingDeleted() {
			counts[phaseOf(pod)]++
		}
	}
	return counts
}

// number is zero for an absent value.
func number(text string) float64 {
	value, _ := strconv.ParseFloat(text, 64)
	return value
}

// isRecreatedOldPod: as in isDeletionOfRecreatedPod, but the scheduler has bound the pod first, so it is still terminating.
func isRecreatedOldPod(o outcome, d difference) bool {
	hasRevision := func(s snapshot, pod canonicalObject, field string) bool {
		return slices.ContainsFunc(s.ownersOf(pod), func(set canonicalObject) bool {
			return rollsOutWithoutPartition(set) &&
				get[string](set.actual, "status", field) == get[string](pod.actual, "metadata", "labels", "controller-revision-hash")
		})
	}
	isNew := func(pod canonicalObject) bool {
		return !pod.isBeingDeleted() && hasRevision(o.subject, pod, "updateRevision")
	}
	isRecreated := func(pod canonicalObject) bool {
		return pod.isBeingDeleted() && get[string](pod.actual, "status", "phase") == "Pending" &&
			hasRevision(o.reference, pod, "currentRevision") && o.subject.has("Pod", pod.alias, isNew)
	}
	if d.kind == "StatefulSet" {
		return d.isAt(".status.updatedReplicas") && slices.ContainsFunc(o.reference.ofKind("Pod"), isRecreated)
	}
	isOfTemplate := d.isAt(".metadata.labels.controller-revision-hash", ".spec.containers[0].image") ||
		strings.HasPrefix(d.path, ".metadata.annotations")
	return d.kind == "Pod" && (isOfTemplate || d.isAt(deletion...)) && o.reference.has(d.kind, d.name, isRecreated)
}

// isEndlessReplacement: if that pod finds no node, Kubernetes keeps creating and deleting it.
func isEndlessReplacement(o outcome, d difference) bool {
	return d.subject == settled && d.reference == endlessWrites &&
		slices.ContainsFunc(o.subject.ofKind("StatefulSet"), rollsOutWithoutPartition)
}
