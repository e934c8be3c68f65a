package main

import (
	"regexp"
	"slices"
)

// exemptions match the text of the differences that are not faults. Each one is either decided by timing in Kubernetes
// itself, or listed in docs/reference/differences.md.
var exemptions = []*regexp.Regexp{
	// The node lifecycle controller notices nodes on a timer.
	regexp.MustCompile(`^Node \S+ Event (RegisteredNode|RemovingNode):`),
	// The message counts the nodes of all running scenarios, and an attempt can precede a change that is under way.
	regexp.MustCompile(`^Pod \S+ Event FailedScheduling:`),
	// Binnacle also updates the budget that a pod leaves, and can do so before the pod's replacement exists.
	regexp.MustCompile(`^PodDisruptionBudget \S+ Event NoPods: Binnacle has Normal`),
	// Kubernetes records this Event for only some of the pods, and names a random budget.
	regexp.MustCompile(`^Pod \S+ Event MultiplePodDisruptionBudgets:`),
}

// wording is removed from the messages of Events: the prefix of an aggregated Event, and the selector in UnmanagedPods,
// which Kubernetes prints as a Go struct.
var wording = regexp.MustCompile(`^\(combined from similar events\): |\(selector: .*\) were found`)

func isExempt(d difference) bool {
	text := d.String()
	return slices.ContainsFunc(exemptions, func(e *regexp.Regexp) bool { return e.MatchString(text) })
}

// dropTimingOfCondition removes the message of an unschedulable pod, which counts the nodes of all running scenarios.
// It is removed instead of exempted because it would also decide the order of the pods.
func dropTimingOfCondition(fields object) {
	if fields["type"] == "PodScheduled" {
		delete(fields, "message")
	}
}
