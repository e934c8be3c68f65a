package main

import (
	"fmt"
	"testing"

	"go.yaml.in/yaml/v3"
)

// A recognizer that accepts too much hides faults of Binnacle, and the run still passes. So each has a test with one
// outcome that it explains, and with changes to that outcome after which it must not.

// nearMisses are changes to an outcome, by what they mean.
type nearMisses map[string]func(*outcome)

func checkRecognizer(t *testing.T, recognizes func(outcome) bool, explained func() outcome, misses nearMisses) {
	t.Helper()
	if !recognizes(explained()) {
		t.Error("the outcome is not recognized")
	}
	for name, change := range misses {
		changed := explained()
		change(&changed)
		if recognizes(changed) {
			t.Errorf("recognized although %s", name)
		}
	}
}

func parse(text string) object {
	var o object
	check(yaml.Unmarshal([]byte(text), &o))
	return fromJSON(toJSON(o))
}

// state returns a snapshot of objects that are written in YAML.
func state(objects ...string) snapshot {
	var s snapshot
	for _, text := range objects {
		o := parse(text)
		key := reference{kind: get[string](o, "kind"), name: get[string](o, "metadata", "name")}
		s.objects = append(s.objects, canonicalObject{key, o, key.name, toJSON(o)})
	}
	return s
}

func about(kindName, name string) []difference {
	return []difference{{kindName, name, ".status", "1", "2"}}
}

const (
	unownedClaim = `{kind: PersistentVolumeClaim, metadata: {name: data-web-1}}`
	claimOfSet   = `{kind: PersistentVolumeClaim, metadata: {name: data-web-1, ownerReferences: [{kind: StatefulSet}]}}`
)

func TestDaemonSetTie(t *testing.T) {
	const set = `{kind: DaemonSet, metadata: {name: web}}`
	pod := func(node, image string) string {
		return fmt.Sprintf(`{kind: Pod, metadata: {name: web-*}, spec: {nodeName: %s, image: %s}}`, node, image)
	}
	checkRecognizer(t, isDaemonSetTie, func() outcome {
		return outcome{
			differences: about("Pod", "web-*"),
			subject:     state(set, pod("$NS-a", "new"), pod("$NS-b", "old")),
			references:  []snapshot{state(set, pod("$NS-a", "old"), pod("$NS-b", "new"))},
		}
	}, nearMisses{
		"Binnacle has updated more pods": func(o *outcome) { o.subject = state(set, pod("$NS-a", "new"), pod("$NS-b", "new")) },
		"there is no DaemonSet": func(o *outcome) {
			o.subject, o.references[0] = state(pod("$NS-a", "new")), state(pod("$NS-b", "new"))
		},
	})
}

func TestRaceWithForegroundFinalizer(t *testing.T) {
	owner := func(finalizers string) string {
		return fmt.Sprintf(`{kind: ConfigMap, metadata: {name: a, uid: a, deletionTimestamp: now, finalizers: [%s]}}`, finalizers)
	}
	dependent := func(blocks bool) string {
		return fmt.Sprintf(`{kind: ConfigMap, metadata: {name: b, ownerReferences: [{uid: a, blockOwnerDeletion: %t}]}}`, blocks)
	}
	checkRecognizer(t, isRaceWithForegroundFinalizer, func() outcome {
		return outcome{
			cause:       parse(`{do: delete, with: {propagationPolicy: Foreground}}`),
			differences: []difference{{"ConfigMap", "b", "object", "one more", absent}},
			subject:     state(owner("hold"), dependent(false)),
			references:  []snapshot{state(owner("hold"))},
		}
	}, nearMisses{
		"the dependent blocks its owner":    func(o *outcome) { o.subject = state(owner("hold"), dependent(true)) },
		"the owner still waits":             func(o *outcome) { o.subject = state(owner("foregroundDeletion"), dependent(false)) },
		"the owner is gone":                 func(o *outcome) { o.subject = state(dependent(false)) },
		"the deletion is in the background": func(o *outcome) { o.cause = parse(`{do: delete}`) },
		"only a field differs":              func(o *outcome) { o.differences = about("ConfigMap", "b") },
	})
}

func TestRecreateAfterRelabeling(t *testing.T) {
	const released = `{kind: Pod, metadata: {name: p, labels: {app: other}}}`
	const owned = `{kind: Pod, metadata: {name: p, labels: {app: web}, ownerReferences: [{kind: ReplicaSet}]}}`
	deployment := func(strategy, status string) string {
		return fmt.Sprintf(`{kind: Deployment, metadata: {name: web}, spec: {strategy: {type: %s}}, status: {%s}}`, strategy, status)
	}
	checkRecognizer(t, isRecreateAfterRelabeling, func() outcome {
		return outcome{differences: about("Deployment", "web"), references: []snapshot{state(deployment("Recreate", ""), released)}}
	}, nearMisses{
		"the update is rolling":  func(o *outcome) { o.references[0] = state(deployment("RollingUpdate", ""), released) },
		"Kubernetes has gone on": func(o *outcome) { o.references[0] = state(deployment("Recreate", "replicas: 1"), released) },
		"no pod has left":        func(o *outcome) { o.references[0] = state(deployment("Recreate", ""), owned) },
		"another kind differs":   func(o *outcome) { o.differences = about("Service", "web") },
	})
}

func TestZoneOfEphemeralVolume(t *testing.T) {
	volume := func(labels string) snapshot {
		return state(fmt.Sprintf(`{kind: PersistentVolume, metadata: {labels: {%s}}, spec: {claimRef: {name: p-scratch}}}`, labels))
	}
	checkRecognizer(t, isZoneOfEphemeralVolume, func() outcome {
		return outcome{differences: about("Pod", "p"), references: []snapshot{volume("topology.kubernetes.io/zone: east")}}
	}, nearMisses{
		"the volume has no zone": func(o *outcome) { o.references[0] = volume("") },
		"another pod differs":    func(o *outcome) { o.differences = about("Pod", "q") },
	})
}

func TestVictimAmongUnstartedPods(t *testing.T) {
	const target = ".status.conditions[DisruptionTarget]"
	pod := func(name string, priority int, status string) string {
		return fmt.Sprintf(`{kind: Pod, metadata: {name: %s}, spec: {priority: %d}, status: {%s}}`, name, priority, status)
	}
	checkRecognizer(t, isVictimAmongUnstartedPods, func() outcome {
		return outcome{
			differences: []difference{{"Pod", "a", target, "{}", absent}, {"Pod", "b", target, absent, "{}"}},
			references:  []snapshot{state(pod("a", 1, ""), pod("b", 1, ""))},
		}
	}, nearMisses{
		"a victim has started":    func(o *outcome) { o.references[0] = state(pod("a", 1, "startTime: now"), pod("b", 1, "")) },
		"the priorities differ":   func(o *outcome) { o.references[0] = state(pod("a", 2, ""), pod("b", 1, "")) },
		"only Binnacle preempts":  func(o *outcome) { o.differences = o.differences[:1] },
		"Binnacle never preempts": func(o *outcome) { o.differences = o.differences[1:] },
	})
}

func TestTieWithTerminatingVictim(t *testing.T) {
	const victim = `{kind: Pod, metadata: {name: a}, spec: {nodeName: x, priority: 1}}`
	besideVictim := func(node string, priority int, status string) snapshot {
		return state(victim, fmt.Sprintf(
			`{kind: Pod, metadata: {name: b, deletionTimestamp: now}, spec: {nodeName: %s, priority: %d}, status: {%s}}`,
			node, priority, status))
	}
	checkRecognizer(t, isTieWithTerminatingVictim, func() outcome {
		return outcome{
			differences: []difference{{"Pod", "a", ".status.conditions[DisruptionTarget]", "{}", absent}},
			references:  []snapshot{besideVictim("x", 1, ""), besideVictim("x", 1, "")},
		}
	}, nearMisses{
		"no pod was terminating":    func(o *outcome) { o.references[0] = state(victim) },
		"it is on another node":     func(o *outcome) { o.references[0] = besideVictim("z", 1, "") },
		"it has another priority":   func(o *outcome) { o.references[0] = besideVictim("x", 0, "") },
		"it has started":            func(o *outcome) { o.references[0] = besideVictim("x", 1, "startTime: now") },
		"the preemptor differs too": func(o *outcome) { o.differences = append(o.differences, about("Pod", "c")...) },
	})
}

func TestLateDependentOfForegroundDeletion(t *testing.T) {
	owner := func(finalizer string) snapshot {
		return state(fmt.Sprintf(`{kind: ConfigMap, metadata: {name: a, deletionTimestamp: now, finalizers: [%s]}}`, finalizer))
	}
	checkRecognizer(t, isLateDependentOfForegroundDeletion, func() outcome {
		return outcome{
			cause:       parse(`{do: own, with: {owner: {kind: ConfigMap, name: a}}}`),
			differences: about("ConfigMap", "b"),
			references:  []snapshot{owner("foregroundDeletion")},
		}
	}, nearMisses{
		"the owner does not wait for dependents": func(o *outcome) { o.references[0] = owner("hold") },
		"the step names another owner":           func(o *outcome) { o.cause = parse(`{do: own, with: {owner: {kind: ConfigMap, name: c}}}`) },
	})
}

func TestRetentionPolicyNotApplied(t *testing.T) {
	const set = `{kind: StatefulSet, spec: {persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}}}`
	checkRecognizer(t, isRetentionPolicyNotApplied, func() outcome {
		return outcome{
			cause:       parse(`{do: delete, kind: StatefulSet}`),
			differences: about("PersistentVolumeClaim", "data-web-1"),
			references:  []snapshot{state(set, unownedClaim), state(unownedClaim)},
		}
	}, nearMisses{
		"Kubernetes had applied the policy": func(o *outcome) { o.references[0] = state(set, claimOfSet) },
		"the step deletes a pod":            func(o *outcome) { o.cause = parse(`{do: delete, kind: Pod}`) },
		"a pod differs":                     func(o *outcome) { o.differences = about("Pod", "web-1") },
	})
}

func TestAdoptedPodScheduledMeanwhile(t *testing.T) {
	pod := func(name, phase string) string {
		return fmt.Sprintf(`{kind: Pod, metadata: {name: %s, ownerReferences: [{kind: ReplicaSet}]}, status: {phase: %s}}`, name, phase)
	}
	running, pending, adopted := pod("a", "Running"), pod("b", "Pending"), pod("stray", "Pending")
	checkRecognizer(t, isAdoptedPodScheduledMeanwhile, func() outcome {
		return outcome{
			cause:       parse(`{do: create, kind: Pod, with: {metadata: {name: stray}}}`),
			differences: about("Pod", "stray"),
			subject:     state(running, adopted),
			references:  []snapshot{state(running, pending), state(running, pending)},
		}
	}, nearMisses{
		"Binnacle has deleted the running pod": func(o *outcome) { o.subject = state(pending, adopted) },
		"Binnacle has deleted no pod":          func(o *outcome) { o.subject = state(running, pending, adopted) },
		"nobody has adopted the pod": func(o *outcome) {
			o.subject = state(running, `{kind: Pod, metadata: {name: stray}, status: {phase: Pending}}`)
		},
	})
}

func TestRaceWithTaintManager(t *testing.T) {
	pod := func(owner, reason string) snapshot {
		return state(fmt.Sprintf(`{kind: Pod, metadata: {ownerReferences: [{kind: %s}]}, status: {conditions: [{reason: %s}]}}`, owner, reason))
	}
	checkRecognizer(t, func(o outcome) bool { return isExempt(o.differences[0], o.reference()) }, func() outcome {
		return outcome{
			differences: []difference{{"Pod", "web-*", ".status.conditions[DisruptionTarget].observedGeneration", "false", "true"}},
			references:  []snapshot{pod("DaemonSet", "DeletionByTaintManager")},
		}
	}, nearMisses{
		"no DaemonSet deletes the pod": func(o *outcome) { o.references[0] = pod("ReplicaSet", "DeletionByTaintManager") },
		"the pod is preempted":         func(o *outcome) { o.references[0] = pod("DaemonSet", "PreemptionByScheduler") },
		"Binnacle omits the field":     func(o *outcome) { o.differences[0].subject = absent },
	})
}

func TestAdoptedPodOfSeveralBudgets(t *testing.T) {
	const one, two = `{kind: PodDisruptionBudget, metadata: {name: one}}`, `{kind: PodDisruptionBudget, metadata: {name: two}}`
	onlyOurs := func(name string) difference {
		return difference{"PodDisruptionBudget", name, "Event UnmanagedPods", "Warning", absent}
	}
	checkRecognizer(t, isAdoptedPodOfSeveralBudgets, func() outcome {
		return outcome{
			cause:       parse(`{do: create, kind: Pod, with: {metadata: {name: six}}}`),
			differences: []difference{onlyOurs("one")},
			references:  []snapshot{state(one, two)},
		}
	}, nearMisses{
		"there is only one budget":      func(o *outcome) { o.references[0] = state(one) },
		"the pod is not adopted":        func(o *outcome) { o.references[0] = state(one, two, `{kind: Pod, metadata: {name: six}}`) },
		"all budgets differ":            func(o *outcome) { o.differences = append(o.differences, onlyOurs("two")) },
		"only Kubernetes has the Event": func(o *outcome) { o.differences[0].subject, o.differences[0].reference = absent, "Warning" },
		"the status differs":            func(o *outcome) { o.differences = about("PodDisruptionBudget", "one") },
		"no pod was created":            func(o *outcome) { o.cause = parse(`{do: patch, kind: Pod}`) },
	})
}
