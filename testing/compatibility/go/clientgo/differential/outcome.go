package main

import (
	"fmt"
	"slices"
	"strings"
)

// outcome is how a run ended: at its first difference, or after its last step.
type outcome struct {
	step int
	// cause is the step that the last action belongs to.
	cause object
	// differences are those that no exemption explains.
	differences []difference
	// subject and reference are the states of Binnacle and Kubernetes after the last action.
	subject, reference snapshot
	// previous is the state of Kubernetes before the last action.
	previous snapshot
	// history has Binnacle's result of each action.
	history []result
	// exempted has the differences that an exemption has explained after any action.
	exempted []difference
	// late has those that isEventOfTimer has explained.
	late []difference
}

// result is the response to an action, and the state in which the cluster settled after it.
type result struct {
	status int
	state  snapshot
}

// explanation reports whether a known cause accounts for one of the differences between the outcome's states.
type explanation func(outcome, difference) bool

// without returns the differences that none of the explanations accounts for.
func (o outcome) without(explanations ...explanation) []difference {
	return slices.DeleteFunc(slices.Clone(o.differences), func(d difference) bool {
		return slices.ContainsFunc(explanations, func(explains explanation) bool { return explains(o, d) })
	})
}

// created returns the name of the object that the last action has created, if it is of that kind.
func (o outcome) created(kindName string) string {
	if o.cause["do"] != "create" || o.cause["kind"] != kindName {
		return ""
	}
	return get[string](o.cause, "with", "metadata", "name")
}

func (o outcome) signature() string {
	if unexplained := o.unexplained(); len(unexplained) > 0 {
		return unexplained[0].signature()
	}
	return ""
}

// concerns reports whether another difference is about the same object as one of the outcome's.
func (o outcome) concerns(other difference) bool {
	return slices.ContainsFunc(o.differences, func(d difference) bool { return d.kind == other.kind && d.name == other.name })
}

// describe shows the differences that decide the verdict.
func (o outcome) describe() string {
	const shown = 8
	differences := o.unexplained()
	if len(differences) == 0 {
		differences = o.differences
	}
	var text strings.Builder
	fmt.Fprintf(&text, "  after step %d, %s %s\n", o.step+1, o.cause["do"], get[string](o.cause, "kind"))
	for _, d := range differences[:min(shown, len(differences))] {
		fmt.Fprintf(&text, "  %s\n", d)
	}
	return text.String()
}
