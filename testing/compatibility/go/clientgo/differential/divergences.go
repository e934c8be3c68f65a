package main

import (
	"maps"
	"slices"
	"strings"
)

// divergences recognize the differences in docs/reference/differences.md that an exemption cannot describe: the
// clusters run other pods afterwards, or only the action that caused the difference tells it from a fault.
var divergences = []func(outcome) bool{
	isRecreateAfterRelabeling,
	isZoneOfEphemeralVolume,
	isVictimAmongUnstartedPods,
	isTieWithTerminatingVictim,
	isLateDependentOfForegroundDeletion,
	isRetentionPolicyNotApplied,
	isAdoptedPodScheduledMeanwhile,
	isAdoptedPodOfSeveralBudgets,
}

func isDocumented(first outcome) bool {
	return slices.ContainsFunc(divergences, func(recognizes func(outcome) bool) bool { return recognizes(first) })
}

// isRecreateAfterRelabeling: Kubernetes does not notice that the last old pod has left the Deployment, and stalls.
func isRecreateAfterRelabeling(first outcome) bool {
	reference := first.reference()
	return first.differences[0].kind == "Deployment" &&
		reference.has("Deployment", func(o object) bool {
			return get[string](o, "spec", "strategy", "type") == "Recreate" && get[any](o, "status", "replicas") == nil
		}) &&
		reference.has("Pod", func(o object) bool {
			// A terminating pod keeps its owner.
			return len(get[[]any](o, "metadata", "ownerReferences")) == 0 || get[string](o, "metadata", "labels", "app") != "web"
		})
}

// isZoneOfEphemeralVolume: kube-scheduler ignores the zone label of an ephemeral volume's PersistentVolume.
func isZoneOfEphemeralVolume(first outcome) bool {
	d := first.differences[0]
	return d.kind == "Pod" && first.reference().has("PersistentVolume", func(o object) bool {
		return get[string](o, "spec", "claimRef", "name") == d.name+"-scratch" &&
			get[string](o, "metadata", "labels", "topology.kubernetes.io/zone") != ""
	})
}

// isVictimAmongUnstartedPods: pods without a start time tie, and each scheduler preempts another one.
func isVictimAmongUnstartedPods(first outcome) bool {
	var ours, theirs []int
	for _, pod := range first.reference().ofKind("Pod") {
		i := slices.IndexFunc(first.differences, func(d difference) bool {
			return d.name == pod.alias && (isPreempted(d) || isGoneAtOnce(pod, d))
		})
		if i < 0 {
			continue
		}
		if hasStarted(pod) {
			return false
		}
		priority := int(get[float64](pod.actual, "spec", "priority"))
		if d := first.differences[i]; d.subject == absent && !isGoneAtOnce(pod, d) {
			theirs = append(theirs, priority)
		} else {
			ours = append(ours, priority)
		}
	}
	return len(ours) > 0 && len(theirs) > 0 && slices.Max(ours) == slices.Max(theirs)
}

// isTieWithTerminatingVictim: the same tie, but one scheduler has chosen a pod that was terminating already, which
// leaves no trace on that pod.
func isTieWithTerminatingVictim(first outcome) bool {
	name := first.differences[0].name
	isElsewhere := func(d difference) bool { return d.kind != "Pod" || d.name != name }
	if !slices.ContainsFunc(first.differences, isPreempted) || slices.ContainsFunc(first.differences, isElsewhere) {
		return false
	}
	unstarted := slices.DeleteFunc(first.previous().ofKind("Pod"), hasStarted)
	victim := slices.IndexFunc(unstarted, func(pod canonicalObject) bool { return pod.alias == name })
	return victim >= 0 && slices.ContainsFunc(unstarted, func(pod canonicalObject) bool {
		hasSame := func(field string) bool {
			return get[any](pod.actual, "spec", field) == get[any](unstarted[victim].actual, "spec", field)
		}
		return pod.alias != name && pod.isBeingDeleted() && hasSame("nodeName") && hasSame("priority")
	})
}

func isPreempted(d difference) bool {
	return strings.HasSuffix(d.path, "[DisruptionTarget]")
}

func hasStarted(pod canonicalObject) bool {
	return get[any](pod.actual, "status", "startTime") != nil
}

// isGoneAtOnce reports whether Binnacle has deleted a pod without a grace period, which leaves no condition behind.
func isGoneAtOnce(pod canonicalObject, d difference) bool {
	return d.path == "object" && d.subject == absent && get[any](pod.actual, "spec", "terminationGracePeriodSeconds") == 0.0
}

// isLateDependentOfForegroundDeletion: Kubernetes deletes only the dependents that an owner had when its deletion started.
func isLateDependentOfForegroundDeletion(first outcome) bool {
	kind, name := get[string](first.cause, "with", "owner", "kind"), get[string](first.cause, "with", "owner", "name")
	return first.cause["do"] == "own" && slices.ContainsFunc(first.reference().ofKind(kind), func(o canonicalObject) bool {
		return o.alias == name && o.waitsForDependents()
	})
}

// isRetentionPolicyNotApplied: a StatefulSet is deleted before Kubernetes has applied its PVC retention policy.
func isRetentionPolicyNotApplied(first outcome) bool {
	d := first.differences[0]
	if first.cause["do"] != "delete" || first.cause["kind"] != "StatefulSet" || d.kind != "PersistentVolumeClaim" {
		return false
	}
	before := first.previous()
	deletesClaims := before.has("StatefulSet", func(o object) bool {
		return get[string](o, "spec", "persistentVolumeClaimRetentionPolicy", "whenDeleted") == "Delete"
	})
	ownsClaim := len(before.ownerKinds(d.kind, d.name)) > 0
	return deletesClaims != ownsClaim
}

// isAdoptedPodScheduledMeanwhile: a new pod is one too many for the controller that adopts it, and the deletion races
// with the scheduler. Each cluster loses a pod that has not started, but not the same one or not in the same way.
func isAdoptedPodScheduledMeanwhile(first outcome) bool {
	pod := difference{kind: "Pod", name: get[string](first.cause, "with", "metadata", "name")}
	if first.cause["do"] != "create" || first.cause["kind"] != pod.kind || !first.concerns(pod) {
		return false
	}
	isAdoptedIn := func(s snapshot) bool { return len(s.ownerKinds(pod.kind, pod.name)) > 0 }
	phases := activePhases(first.previous())
	return (isAdoptedIn(first.subject) || isAdoptedIn(first.reference())) &&
		maps.Equal(phases, activePhases(first.subject)) && maps.Equal(phases, activePhases(first.reference()))
}

// activePhases counts the pods that are not being deleted, by phase.
func activePhases(s snapshot) map[string]int {
	counts := map[string]int{}
	for _, pod := range s.ofKind("Pod") {
		if !pod.isBeingDeleted() {
			counts[get[string](pod.actual, "status", "phase")]++
		}
	}
	return counts
}

// isAdoptedPodOfSeveralBudgets: a new pod is unmanaged until a controller adopts it. In that moment Kubernetes updates
// only one of its budgets, so the others get no Event.
func isAdoptedPodOfSeveralBudgets(first outcome) bool {
	isOther := func(d difference) bool { return d.path != "Event UnmanagedPods" || d.reference != absent }
	staysUnmanaged := first.reference().has("Pod", func(pod object) bool {
		return get[string](pod, "metadata", "name") == get[string](first.cause, "with", "metadata", "name") &&
			len(get[[]any](pod, "metadata", "ownerReferences")) == 0
	})
	budgets := first.reference().ofKind("PodDisruptionBudget")
	return first.cause["do"] == "create" && first.cause["kind"] == "Pod" && !staysUnmanaged &&
		!slices.ContainsFunc(first.differences, isOther) && len(first.differences) < len(budgets)
}
