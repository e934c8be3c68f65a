package main

import (
	"regexp"
	"slices"
	"strings"
)

// exemptions match the text of the differences that are not faults. Each one is either decided by timing in Kubernetes
// itself, or listed in docs/reference/differences.md.
var exemptions = []*regexp.Regexp{
	// The node lifecycle controller notices nodes on a timer.
	regexp.MustCompile(`^Node \S+ Event (RegisteredNode|RemovingNode):`),
	// Kubernetes reports a write that lost a race, and then retries it.
	regexp.MustCompile(`Binnacle has nothing, Kubernetes has Warning .*the object has been modified`),
	// The volume binder notices pods on a timer.
	regexp.MustCompile(`^PersistentVolumeClaim \S+ Event WaitForPodScheduled:`),
	// Kubernetes loses the field when it updates a mirrored slice.
	regexp.MustCompile(`^EndpointSlice \S+ .metadata.generateName: .* Kubernetes has nothing`),
	// Binnacle also refreshes these annotations on a ReplicaSet that keeps its size.
	regexp.MustCompile(`^ReplicaSet \S+ \S+/(desired|max)-replicas: Binnacle has "\d+", Kubernetes has "`),
	// Binnacle also updates the budget that a pod leaves, and can do so before the pod's replacement exists.
	regexp.MustCompile(`^PodDisruptionBudget \S+ Event NoPods: Binnacle has Normal`),
	// Kubernetes records this Event for only some of the pods, and names a random budget.
	regexp.MustCompile(`^Pod \S+ Event MultiplePodDisruptionBudgets:`),
}

// wording is removed from the messages of Events: the prefix of an aggregated Event, and the selector in UnmanagedPods,
// which Kubernetes prints as a Go struct.
var wording = regexp.MustCompile(`^\(combined from similar events\): |\(selector: .*\) were found`)

// retention matches the results of a StatefulSet's PVC retention policy, which Kubernetes applies only to ready pods.
var retention = regexp.MustCompile(
	`^(PersistentVolumeClaim data-web-\d+ .metadata.ownerReferences|StatefulSet web Event SuccessfulUpdate)`)

// revisions matches what depends on the revisions of a StatefulSet, which Binnacle does not recreate during its deletion.
var revisions = regexp.MustCompile(`^(StatefulSet web .status|ControllerRevision )`)

func isExempt(d difference, reference snapshot) bool {
	text := d.String()
	if retention.MatchString(text) && slices.ContainsFunc(reference.ofKind("Pod"), isNotReady) ||
		revisions.MatchString(text) && slices.ContainsFunc(reference.ofKind("StatefulSet"), isBeingDeleted) {
		return true
	}
	return slices.ContainsFunc(exemptions, func(e *regexp.Regexp) bool { return e.MatchString(text) })
}

func isNotReady(pod canonicalObject) bool {
	return !strings.Contains(pod.text, `"ready":true`)
}

func isBeingDeleted(o canonicalObject) bool {
	return get[string](o.actual, "metadata", "deletionTimestamp") != ""
}

// dropNoise removes what other scenarios change in an object, and reports whether anything is left to compare. The
// message about an unschedulable pod counts the nodes of all scenarios, so it would keep a sandbox from settling.
func dropNoise(kindName string, o object) bool {
	delete(child(o, "metadata"), "resourceVersion")
	delete(child(o, "metadata"), "managedFields")
	for _, item := range get[[]any](o, "status", "conditions") {
		if condition := item.(object); condition["type"] == "PodScheduled" {
			delete(condition, "message")
		}
	}
	return kindName != "Event" || o["reason"] != "FailedScheduling"
}
