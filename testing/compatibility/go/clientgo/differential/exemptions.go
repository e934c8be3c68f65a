package main

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/intstr"
)

// exemptions explain differences that do not change what the controllers do next, so the scenario goes on. Each is
// either decided by timing in Kubernetes itself, or listed in docs/reference/differences.md.
var exemptions = []explanation{
	isConflictEvent,
	isRefreshedReplicasAnnotation,
	isNoPodsEventAfterPodLeft,
	isNoPodsEventBeforeReplacement,
	isMultipleBudgetsEvent,
	isUnmanagedEventOfOtherBudget,
	isStatusOfFailedBudget,
	isRevisionOfDeletedStatefulSet,
	isGenerationOfEvictedDaemonPod,
	isWaitEventOfNewClaim,
}

// compared returns the outcome with new states. An exempt difference stays exempt for as long as it does not change,
// because an Event or an outdated value outlasts its cause.
func (o outcome) compared(subject, reference snapshot) outcome {
	o.subject, o.reference, o.differences = subject, reference, compare(subject, reference)
	o.differences = o.without(isEventOfTimer, wasExempted)
	remaining := o.without(exemptions...)
	explained, _ := subtract(o.differences, remaining, difference.String)
	o.differences, o.exempted = remaining, slices.Concat(o.exempted, explained)
	return o
}

func wasExempted(o outcome, d difference) bool {
	return slices.Contains(o.exempted, d)
}

// isEventOfTimer: Kubernetes records these Events in periodic passes, which come later or miss a state. Nearly every
// scenario has one, so they do not affect the verdict.
func isEventOfTimer(_ outcome, d difference) bool {
	return d.reference == absent && (d.isEvent("Node", "RegisteredNode") || d.isEvent("Node", "RemovingNode") ||
		d.isEvent("PersistentVolumeClaim", "WaitForPodScheduled") || d.isEvent("PersistentVolumeClaim", "VolumeMismatch"))
}

// isConflictEvent: Kubernetes reports a write that lost a race, and then retries it.
func isConflictEvent(_ outcome, d difference) bool {
	return strings.HasPrefix(d.path, "Event ") && d.subject == absent &&
		strings.HasPrefix(d.reference, "Warning ") && strings.Contains(d.reference, "the object has been modified")
}

// isRefreshedReplicasAnnotation: Binnacle also gives the current values to an active ReplicaSet that keeps its size.
func isRefreshedReplicasAnnotation(o outcome, d difference) bool {
	const prefix = ".metadata.annotations.deployment.kubernetes.io/"
	isActive := o.subject.has("ReplicaSet", d.name, func(set canonicalObject) bool {
		return get[float64](set.actual, "spec", "replicas") > 0
	})
	return d.kind == "ReplicaSet" && d.reference != absent && isActive &&
		slices.ContainsFunc(o.subject.ofKind("Deployment"), func(deployment canonicalObject) bool {
			replicas, surge := replicasAndSurge(deployment.actual)
			return d.path == prefix+"desired-replicas" && d.subject == toJSON(fmt.Sprint(replicas)) ||
				d.path == prefix+"max-replicas" && d.subject == toJSON(fmt.Sprint(replicas+surge))
		})
}

func replicasAndSurge(deployment object) (replicas, surge int) {
	replicas = int(get[float64](deployment, "spec", "replicas"))
	if value := get[any](deployment, "spec", "strategy", "rollingUpdate", "maxSurge"); value != nil {
		amount := intstr.Parse(fmt.Sprint(value))
		surge = must(intstr.GetScaledValueFromIntOrPercent(&amount, replicas, true))
	}
	return replicas, surge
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

// isMultipleBudgetsEvent: Kubernetes records this Event after any change of a pod, and names a random budget.
func isMultipleBudgetsEvent(o outcome, d difference) bool {
	return d.isEvent("Pod", "MultiplePodDisruptionBudgets") && len(o.reference.ofKind("PodDisruptionBudget")) > 1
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
	hasSelectedNode := func(claim canonicalObject) bool {
		return get[string](claim.actual, "metadata", "annotations", "volume.kubernetes.io/selected-node") != ""
	}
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
