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
	// It also looks at the requested volume of an unbound claim on a timer, and so can miss a state that does not last.
	regexp.MustCompile(`^PersistentVolumeClaim \S+ Event VolumeMismatch: .* Kubernetes has nothing`),
	// Kubernetes loses the field when it updates a mirrored slice.
	regexp.MustCompile(`^EndpointSlice \S+ .metadata.generateName: .* Kubernetes has nothing`),
	// Binnacle also refreshes these annotations on a ReplicaSet that keeps its size.
	regexp.MustCompile(`^ReplicaSet \S+ \S+/(desired|max)-replicas: Binnacle has "\d+", Kubernetes has "`),
	// Binnacle also updates the budget that a pod leaves, and can do so before the pod's replacement exists.
	regexp.MustCompile(`^PodDisruptionBudget \S+ Event NoPods: Binnacle has Normal`),
	// Kubernetes records this Event for only some of the pods, and names a random budget.
	regexp.MustCompile(`^Pod \S+ Event MultiplePodDisruptionBudgets:`),
}

var retentionPolicy = regexp.MustCompile(
	`^(PersistentVolumeClaim data-web-\d+ .metadata.ownerReferences|StatefulSet web Event SuccessfulUpdate)`)

// conditionalExemptions apply only while Kubernetes has an object of a kind in a certain state.
var conditionalExemptions = []struct {
	difference *regexp.Regexp
	kind       string
	state      func(text string) bool
}{
	// Kubernetes applies the PVC retention policy of a StatefulSet only to available pods.
	{retentionPolicy, "Pod", func(text string) bool { return !strings.Contains(text, `"ready":true`) }},
	{retentionPolicy, "StatefulSet", isWithinMinReadySeconds},
	// Binnacle does not recreate the revisions of a StatefulSet during its deletion.
	{
		regexp.MustCompile(`^(StatefulSet web .status|ControllerRevision )`),
		"StatefulSet", func(text string) bool { return strings.Contains(text, `"deletionTimestamp"`) },
	},
	// Binnacle does not check the new owners of a cluster-scoped object that is being deleted.
	{
		regexp.MustCompile(`^PriorityClass \S+ Event OwnerRefInvalidNamespace: Binnacle has nothing`),
		"PriorityClass", func(text string) bool { return strings.Contains(text, `"deletionTimestamp"`) },
	},
	// The DaemonSet controller races with the taint manager to delete the pod, and the deletion raises the generation.
	{
		regexp.MustCompile(`^Pod \S+ .status.conditions\[DisruptionTarget].observedGeneration: Binnacle has false,`),
		"Pod", func(text string) bool {
			return strings.Contains(text, `"DeletionByTaintManager"`) && strings.Contains(text, `"kind":"DaemonSet"`)
		},
	},
	// After a failed sync, a budget keeps these fields from whichever moment the last successful sync saw.
	{
		regexp.MustCompile(`^PodDisruptionBudget \S+ .status\S*(Healthy|expectedPods|observedGeneration):`),
		"PodDisruptionBudget", func(text string) bool { return strings.Contains(text, `"SyncFailed"`) },
	},
}

func isWithinMinReadySeconds(text string) bool {
	status := get[object](fromJSON(text), "status")
	return get[float64](status, "availableReplicas") < get[float64](status, "readyReplicas")
}

// wording is removed from the messages of Events: the prefix of an aggregated Event, and the selector in UnmanagedPods,
// which Kubernetes prints as a Go struct.
var wording = regexp.MustCompile(`^\(combined from similar events\): |\(selector: .*\) were found`)

func isExempt(d difference, reference snapshot) bool {
	text := d.String()
	for _, e := range conditionalExemptions {
		isInState := func(o canonicalObject) bool { return o.kind == e.kind && e.state(o.text) }
		if e.difference.MatchString(text) && slices.ContainsFunc(reference.objects, isInState) {
			return true
		}
	}
	return slices.ContainsFunc(exemptions, func(e *regexp.Regexp) bool { return e.MatchString(text) })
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
