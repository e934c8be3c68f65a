package main

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// exemptions explain differences that do not change what the controllers do next, so the scenario goes on. Each is
// either decided by timing in Kubernetes itself, or listed in docs/reference/differences.md.
var exemptions = []explanation{
	isConflictEvent,
	isNoPodsEventAfterPodLeft,
	isNoPodsEventBeforeReplacement,
	isMultipleBudgetsEvent,
	isUnmanagedEventOfOtherBudget,
	isStatusOfFailedBudget,
	isRevisionOfDeletedStatefulSet,
	isDeletionOfRecreatedPod,
	isGenerationOfEvictedDaemonPod,
	isWaitEventOfNewClaim,
}

// compared returns the outcome with new states. An exempt difference stays exempt for as long as it does not change,
// because an Event or an outdated value outlasts its cause.
func (o outcome) compared(subject, reference snapshot) outcome {
	o.subject, o.reference, o.differences = subject, reference, compare(subject, reference)
	onTime := o.without(isEventOfTimer)
	late, _ := subtract(o.differences, onTime, difference.String)
	o.differences, o.late = onTime, slices.Concat(o.late, late)
	o.differences = o.without(wasExempted)
	remaining := o.without(exemptions...)
	explained, _ := subtract(o.differences, remaining, difference.String)
	o.differences, o.exempted = remaining, slices.Concat(o.exempted, explained)
	return o
}

func wasExempted(o outcome, d difference) bool {
	return slices.Contains(o.exempted, d) || slices.Contains(o.late, d)
}

// isEventOfTimer: Kubernetes records these Events in periodic passes. Nearly every scenario has one, so they do not
// affect the verdict. The pass over nodes is too seldom to wait for. The pass over PVCs is awaited, unless the state that
// the Event reports has ended.
func isEventOfTimer(o outcome, d difference) bool {
	if d.reference != absent {
		return false
	}
	says := func(format string) bool {
		message := "Node " + d.name + " event: " + fmt.Sprintf(format, d.name)
		return d.subject == event{Type: "Normal", Message: message, Component: "node-controller"}.describe()
	}
	hasNode := func(s snapshot) bool { return slices.ContainsFunc(s.objects, d.isAbout) }
	switch {
	case d.isEvent("Node", "RegisteredNode"):
		return says("Registered Node %s in Controller")
	case d.isEvent("Node", "RemovingNode"):
		// The Events of a deleted node are compared again when another node gets its name.
		existed := slices.ContainsFunc(o.history, func(earlier result) bool { return hasNode(earlier.state) })
		return says("Removing Node %s from Controller") && existed && !hasNode(o.previous)
	case d.isEvent("PersistentVolumeClaim", "WaitForPodScheduled"):
		return hasStoppedWaiting(o, d.name)
	}
	return false
}

// hasStoppedWaiting reports whether a pod uses a PVC, and the scheduler has chosen a node or a volume for the PVC.
func hasStoppedWaiting(o outcome, claimName string) bool {
	isUsed := slices.ContainsFunc(o.subject.ofKind("Pod"), func(pod canonicalObject) bool {
		return slices.ContainsFunc(get[[]any](pod.actual, "spec", "volumes"), func(item any) bool {
			volume := item.(object)
			return get[string](volume, "persistentVolumeClaim", "claimName") == claimName ||
				volume["ephemeral"] != nil && pod.name+"-"+get[string](volume, "name") == claimName
		})
	})
	return isUsed && o.reference.has("PersistentVolumeClaim", claimName, func(claim canonicalObject) bool {
		return hasSelectedNode(claim) || get[string](claim.actual, "spec", "volumeName") != ""
	})
}

func hasSelectedNode(claim canonicalObject) bool {
	return get[string](claim.actual, "metadata", "annotations", "volume.kubernetes.io/selected-node") != ""
}

// isConflictEvent: Kubernetes reports a write that lost a race, and then retries it.
func isConflictEvent(_ outcome, d difference) bool {
	return strings.HasPrefix(d.path, "Event ") && d.subject == absent &&
		strings.HasPrefix(d.reference, "Warning ") && strings.Contains(d.reference, "the object has been modified")
}

// isNoPodsEventAfterPodLeft: Binnacle also updates the budget that a pod leaves, and can do so before the pod's
// replacement exists. This is deliberate: a budget that still counted the pod would allow one eviction too many.
func isNoPodsEventAfterPodLeft(o outcome, d difference) bool {
	return d.isEvent("PodDisruptionBudget", "NoPods") && d.reference == absent && hasPodLeft(o)
}

// isNoPodsEventBeforeReplacement: Kubernetes records this Event only if it reads the budget's pods before another
// controller has replaced the last one.
func isNoPodsEventBeforeReplacement(o outcome, d difference) bool {
	return d.isEvent("PodDisruptionBudget", "NoPods") && d.subject == absent && hasPodLeft(o) &&
		budgetHasPods(o.previous, d.name) && budgetHasPods(o.reference, d.name)
}

// budgetHasPods reports whether a budget's matchLabels select a pod. Its status does not always say: expectedPods is 0
// without minAvailable and maxUnavailable.
func budgetHasPods(s snapshot, name string) bool {
	return s.has("PodDisruptionBudget", name, func(budget canonicalObject) bool {
		selector := get[object](budget.actual, "spec", "selector")
		return selector != nil && slices.ContainsFunc(s.ofKind("Pod"), func(pod canonicalObject) bool {
			for key, value := range get[object](selector, "matchLabels") {
				if get[any](pod.actual, "metadata", "labels", key) != value {
					return false
				}
			}
			return true
		})
	})
}

// hasPodLeft reports whether the step deleted a pod or changed its labels.
func hasPodLeft(o outcome) bool {
	identity := func(pod canonicalObject) string {
		return pod.uid() + toJSON(get[any](pod.actual, "metadata", "labels"))
	}
	left, _ := subtract(o.previous.ofKind("Pod"), o.reference.ofKind("Pod"), identity)
	return len(left) > 0
}

// isMultipleBudgetsEvent: both clusters have recorded this Event, but Kubernetes names a random budget each time.
func isMultipleBudgetsEvent(o outcome, d difference) bool {
	withAnyBudget := func(text string) string {
		for _, budget := range o.reference.ofKind("PodDisruptionBudget") {
			text = strings.Replace(text, `Chose \"`+budget.alias+`\"`, "Chose one", 1)
		}
		return text
	}
	text, other := d.subject, o.reference
	if text == absent {
		text, other = d.reference, o.subject
	}
	return d.isEvent("Pod", "MultiplePodDisruptionBudgets") && slices.ContainsFunc(other.events, func(e event) bool {
		return e.Name == d.name && d.isEvent(e.Kind, e.Reason) && withAnyBudget(e.describe()) == withAnyBudget(text)
	})
}

// isUnmanagedEventOfOtherBudget: a new pod is unmanaged until a controller adopts it. In that moment Kubernetes updates
// only one of its budgets, so the others get no Event.
func isUnmanagedEventOfOtherBudget(o outcome, d difference) bool {
	staysUnmanaged := o.reference.has("Pod", o.created("Pod"), func(pod canonicalObject) bool { return len(pod.owners()) == 0 })
	return d.isEvent("PodDisruptionBudget", "UnmanagedPods") && d.reference == absent &&
		o.created("Pod") != "" && !staysUnmanaged && len(o.reference.ofKind("PodDisruptionBudget")) > 1
}

// isStatusOfFailedBudget: after a failed sync, a budget keeps these fields from whichever moment the last successful
// sync saw.
func isStatusOfFailedBudget(o outcome, d difference) bool {
	hasFailed := func(budget canonicalObject) bool {
		return budget.condition("DisruptionAllowed")["reason"] == "SyncFailed"
	}
	return d.kind == "PodDisruptionBudget" &&
		d.isAt(".status.currentHealthy", ".status.desiredHealthy", ".status.expectedPods", ".status.observedGeneration",
			".status.conditions[DisruptionAllowed].observedGeneration") &&
		o.subject.has(d.kind, d.name, hasFailed) && o.reference.has(d.kind, d.name, hasFailed)
}

// isRevisionOfDeletedStatefulSet: Binnacle does not recreate the revision of a StatefulSet during its deletion.
func isRevisionOfDeletedStatefulSet(o outcome, d difference) bool {
	isOwnerDeleted := func(revision canonicalObject) bool {
		return slices.ContainsFunc(o.reference.ownersOf(revision), func(owner canonicalObject) bool {
			return owner.kind == "StatefulSet" && owner.isBeingDeleted()
		})
	}
	return d.kind == "ControllerRevision" && d.path == "object" && d.subject == absent &&
		o.reference.has(d.kind, d.name, isOwnerDeleted)
}

// isDeletionOfRecreatedPod: Kubernetes has created a missing pod from the old template, and deleted it at once.
func isDeletionOfRecreatedPod(o outcome, d difference) bool {
	return d.isEvent("StatefulSet", "SuccessfulDelete") && d.subject == absent &&
		o.subject.has(d.kind, d.name, rollsOutWithoutPartition)
}

// rollsOutWithoutPartition reports whether Kubernetes can give a missing pod the old template although it replaces that.
func rollsOutWithoutPartition(set canonicalObject) bool {
	strategy := get[object](set.actual, "spec", "updateStrategy")
	return get[string](set.actual, "spec", "podManagementPolicy") == "Parallel" &&
		strategy["type"] == "RollingUpdate" && strategy["rollingUpdate"] == nil &&
		get[string](set.actual, "status", "currentRevision") != get[string](set.actual, "status", "updateRevision")
}

// isGenerationOfEvictedDaemonPod: the DaemonSet controller races with the taint manager to delete the pod, and the
// deletion raises the generation.
func isGenerationOfEvictedDaemonPod(o outcome, d difference) bool {
	isEvictedDaemon := func(pod canonicalObject) bool {
		return pod.condition("DisruptionTarget")["reason"] == "DeletionByTaintManager" &&
			slices.ContainsFunc(pod.owners(), func(owner object) bool { return owner["kind"] == "DaemonSet" })
	}
	return d.kind == "Pod" && d.path == ".status.conditions[DisruptionTarget].observedGeneration" &&
		d.subject == "false" && d.reference == "true" && o.reference.has(d.kind, d.name, isEvictedDaemon)
}

// isWaitEventOfNewClaim: if a pod already waits for a new PVC, the binder races with the scheduler. Neither binder reports
// the wait if the scheduler has selected a node before its first pass.
func isWaitEventOfNewClaim(o outcome, d difference) bool {
	return d.isEvent("PersistentVolumeClaim", "WaitForPodScheduled") && d.subject == absent &&
		!slices.ContainsFunc(o.previous.objects, d.isAbout) && o.subject.has(d.kind, d.name, hasSelectedNode)
}

// aggregation is removed from the messages of Events, because it depends on how many similar ones came before.
var aggregation = regexp.MustCompile(`^\(combined from similar events\): `)

// dropNoise removes what other scenarios change in an object. The message about an unschedulable pod counts the nodes of
// all scenarios, so it would keep a sandbox from settling.
func dropNoise(o object) {
	delete(child(o, "metadata"), "resourceVersion")
	delete(child(o, "metadata"), "managedFields")
	for _, item := range get[[]any](o, "status", "conditions") {
		if condition := item.(object); condition["type"] == "PodScheduled" {
			delete(condition, "message")
		}
	}
}
