package main

import (
	"fmt"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"go.yaml.in/yaml/v3"
)

// An explanation that accepts too much hides faults of Binnacle, and the run still passes. So each has an example whose
// differences it explains, and changes to that example after which a difference must remain.

// scene is an outcome in YAML. Its differences come from comparing the states. An Event is `KIND NAME REASON MESSAGE`.
type scene struct {
	cause                                 string
	earlier, previous, subject, reference []string
	// activity is that of Binnacle and of Kubernetes, if one has not settled.
	activity []string
}

// nearMisses are changes to a scene, by what they mean.
type nearMisses map[string]func(*scene)

type example struct {
	explains explanation
	scene    scene
	misses   nearMisses
}

func parse(text string) object {
	o := object{}
	check(yaml.Unmarshal([]byte(strings.ReplaceAll(text, "\t", " ")), &o))
	return fromJSON(toJSON(o))
}

func state(texts ...string) snapshot {
	var s snapshot
	for _, text := range texts {
		if !strings.HasPrefix(text, "{") {
			words := strings.SplitN(text, " ", 4)
			e := event{words[0], words[1], "Warning", words[2], words[3], "controller"}
			if e.Kind == "Node" {
				e.Type, e.Component = "Normal", "node-controller"
			}
			s.events = append(s.events, e)
			continue
		}
		o := parse(text)
		key := reference{kind: get[string](o, "kind"), name: get[string](o, "metadata", "name")}
		canonical := toJSON(o)
		child(o, "metadata")["uid"] = key.name
		s.objects = append(s.objects, canonicalObject{key, o, key.name, canonical})
	}
	return s
}

func (s scene) outcome() outcome {
	o := outcome{cause: parse(s.cause), previous: state(s.previous...), subject: state(s.subject...), reference: state(s.reference...)}
	o.history = []result{{state: state(s.earlier...)}, {state: o.previous}}
	o.differences = compare(o.subject, o.reference)
	if s.activity != nil {
		o.differences = []difference{{"Namespace", placeholder, "activity", s.activity[0], s.activity[1]}}
	}
	return o
}

func list(texts ...string) []string {
	return texts
}

// replace returns a change that replaces a text in the cause and in all states.
func replace(old, text string) func(*scene) {
	return func(s *scene) {
		s.cause = strings.ReplaceAll(s.cause, old, text)
		for _, states := range []*[]string{&s.previous, &s.subject, &s.reference} {
			*states = replaced(*states, old, text)
		}
	}
}

func replaceOurs(old, text string) func(*scene) {
	return func(s *scene) { s.subject = replaced(s.subject, old, text) }
}

func replaced(texts []string, old, text string) []string {
	changed := make([]string, len(texts))
	for i := range texts {
		changed[i] = strings.ReplaceAll(texts[i], old, text)
	}
	return changed
}

func swap(s *scene) {
	s.subject, s.reference = s.reference, s.subject
}

func nameOf(explains explanation) string {
	name := runtime.FuncForPC(reflect.ValueOf(explains).Pointer()).Name()
	return name[strings.LastIndex(name, ".")+1:]
}

func TestEveryExplanationHasAnExample(t *testing.T) {
	for _, explains := range slices.Concat(exemptions, ties, []explanation{isEventOfTimer}) {
		if !slices.ContainsFunc(examples, func(e example) bool { return nameOf(e.explains) == nameOf(explains) && len(e.misses) > 0 }) {
			t.Errorf("%s has no example with near misses", nameOf(explains))
		}
	}
}

func TestExplanations(t *testing.T) {
	for _, e := range examples {
		t.Run(nameOf(e.explains), func(t *testing.T) {
			o := e.scene.outcome()
			if remaining := o.without(e.explains); len(o.differences) == 0 || len(remaining) > 0 {
				t.Errorf("of %d differences, these are not explained: %v", len(o.differences), remaining)
			}
			for name, change := range e.misses {
				changed := e.scene
				change(&changed)
				if len(changed.outcome().without(e.explains)) == 0 {
					t.Errorf("everything is explained although %s", name)
				}
			}
			for _, d := range o.differences {
				others := []difference{
					{d.kind, d.name, ".spec.other", "1", "2"},
					{d.kind, d.name, "Event Other", "Warning", absent},
					{d.kind, d.name, "response", "200", "409"},
					{"Secret", "other", "object", "one more", absent},
				}
				if nameOf(e.explains) == nameOf(isOrderOfDaemonSetRollout) {
					// It compares whole pods, which its near misses change.
					others = others[1:]
				}
				more := o
				more.differences = slices.Concat(others, o.differences)
				if remaining := more.without(e.explains); !slices.Equal(remaining, others) {
					t.Errorf("of the other differences, only these remain: %v", remaining)
				}
			}
		})
	}
}

const (
	node        = `{kind: Node, metadata: {name: a}}`
	claimUser   = `{kind: Pod, metadata: {name: one}, spec: {volumes: [{persistentVolumeClaim: {claimName: data}}]}}`
	otherBudget = `{kind: PodDisruptionBudget, metadata: {name: all}}`
	usedBudget  = `{kind: PodDisruptionBudget, metadata: {name: web}, spec: {selector: {matchLabels: {app: web}}}}`
	oldWebPod   = `{kind: Pod, metadata: {name: old, uid: old, labels: {app: web}}}`
	newWebPod   = `{kind: Pod, metadata: {name: new, uid: new, labels: {app: web}}}`
	webBudget   = `{kind: PodDisruptionBudget, metadata: {name: web}}`
	heldOwner   = `{kind: ConfigMap, metadata: {name: a, deletionTimestamp: now, finalizers: [hold]}}`
	deletedSet  = `{kind: StatefulSet, metadata: {name: web, deletionTimestamp: now}}`
	rollingSet  = `{kind: DaemonSet, metadata: {name: web}, status: {updatedNumberScheduled: 1, desiredNumberScheduled: 2}}`
	placedClaim = `{kind: PersistentVolumeClaim, metadata: {name: data, annotations: {volume.kubernetes.io/selected-node: a}}}`
	deployment  = `{kind: Deployment, metadata: {name: web}, spec: {replicas: 4, strategy: {rollingUpdate: {maxSurge: 50%}}}}`
	parallelSet = `{kind: StatefulSet, metadata: {name: web}, status: {currentRevision: old, updateRevision: new},
		spec: {podManagementPolicy: Parallel, updateStrategy: {type: RollingUpdate}}}`
)

func choice(budget string) string {
	return fmt.Sprintf("Pod a MultiplePodDisruptionBudgets Chose %q arbitrarily.", budget)
}

func failedBudget(healthy int) string {
	return fmt.Sprintf(`{kind: PodDisruptionBudget, metadata: {name: web},
		status: {disruptionsAllowed: 0, currentHealthy: %d, conditions: [{type: DisruptionAllowed, reason: SyncFailed}]}}`, healthy)
}

func evictedPod(isCurrent bool) string {
	return fmt.Sprintf(`{kind: Pod, metadata: {name: web-*, ownerReferences: [{kind: DaemonSet}]},
		status: {conditions: [{type: DisruptionTarget, reason: DeletionByTaintManager, observedGeneration: %t}]}}`, isCurrent)
}

func statefulPod(revision, metadata string) string {
	return fmt.Sprintf(`{kind: Pod, status: {phase: Pending},
		metadata: {%s name: web-0, labels: {controller-revision-hash: %s}, ownerReferences: [{uid: web}]}}`, metadata, revision)
}

func daemonPod(node, image string) string {
	return fmt.Sprintf(`{kind: Pod, metadata: {name: web-*}, spec: {nodeName: $NS-%s, image: %s}}`, node, image)
}

func pendingPod(name, metadata, conditions string) string {
	return fmt.Sprintf(`{kind: Pod, metadata: {name: %s, %s}, spec: {nodeName: node-%[1]s, priority: 1},
		status: {phase: Pending, conditions: [{type: PodScheduled}, %[3]s]}}`, name, metadata, conditions)
}

func victim(name string) string {
	return pendingPod(name, "deletionTimestamp: now", "{type: DisruptionTarget, reason: PreemptionByScheduler}")
}

func preemptor(node string) string {
	return fmt.Sprintf(`{kind: Pod, metadata: {name: high}, status: {nominatedNodeName: %s}}`, node)
}

func replicaSet(terminating int) string {
	return fmt.Sprintf(`{kind: ReplicaSet, metadata: {name: web}, status: {replicas: 1, terminatingReplicas: %d}}`, terminating)
}

var (
	waitingA, waitingB = pendingPod("a", "", ""), pendingPod("b", "", "")
	terminatingB       = strings.Replace(pendingPod("b", "deletionTimestamp: now", ""), "node-b", "node-a", 1)
	adopted            = pendingPod("six", "deletionTimestamp: now, ownerReferences: [{kind: ReplicaSet}]", "")
)

var examples = []example{
	{isEventOfTimer, scene{subject: list("Node a RegisteredNode Node a event: Registered Node a in Controller")}, nearMisses{
		"only Kubernetes has the Event": swap,
		"it is about a pod":             replace("Node a Registered", "Pod a Registered"),
		"it names another node":         replace("a in Controller", "b in Controller"),
	}},
	{
		isEventOfTimer,
		scene{earlier: list(node), subject: list(node, "Node a RemovingNode Node a event: Removing Node a from Controller"), reference: list(node)},
		nearMisses{
			"only Kubernetes has the Event": swap,
			"the node is new":               func(s *scene) { s.earlier = nil },
			"the node was not deleted":      func(s *scene) { s.previous = list(node) },
			"the message is another one":    replace("from Controller", "for good"),
		},
	},
	{
		isEventOfTimer,
		scene{
			subject:   list(placedClaim, claimUser, "PersistentVolumeClaim data WaitForPodScheduled waiting"),
			reference: list(placedClaim, claimUser),
		},
		nearMisses{
			"only Kubernetes has the Event": swap,
			"the PVC still waits":           replace("selected-node", "storage-provisioner"),
			"no pod uses the PVC":           replace("claimName: data", "claimName: logs"),
			"the Event reports a mismatch":  replace("WaitForPodScheduled", "VolumeMismatch"),
		},
	},
	{isConflictEvent, scene{reference: list("Job a FailedUpdate the object has been modified")}, nearMisses{
		"only Binnacle has the Event": swap,
		"the error is another one":    replace("modified", "rejected"),
	}},
	{
		isNoPodsEventAfterPodLeft,
		scene{previous: list(waitingA), subject: list("PodDisruptionBudget web NoPods none")},
		nearMisses{
			"only Kubernetes has the Event": swap,
			"no pod has left":               func(s *scene) { s.previous = nil },
		},
	},
	{
		isNoPodsEventBeforeReplacement,
		scene{
			previous:  list(usedBudget, oldWebPod),
			subject:   list(usedBudget, newWebPod),
			reference: list(usedBudget, newWebPod, "PodDisruptionBudget web NoPods none"),
		},
		nearMisses{
			"the pod is not replaced": func(s *scene) { s.subject[1], s.reference[1] = waitingA, waitingA },
			"the budget had no pods":  func(s *scene) { s.previous[0] = webBudget },
			"no pod has left":         func(s *scene) { s.previous[1] = newWebPod },
		},
	},
	{
		isMultipleBudgetsEvent,
		scene{subject: list(webBudget, otherBudget, choice("web")), reference: list(webBudget, otherBudget, choice("all"))},
		nearMisses{
			"Binnacle records no Event":     func(s *scene) { s.subject = list(webBudget, otherBudget) },
			"Kubernetes records no Event":   func(s *scene) { s.reference = list(webBudget, otherBudget) },
			"Binnacle warns of another pod": replaceOurs("Pod a", "Pod b"),
			"Binnacle names no budget":      replaceOurs(`"web"`, `"gone"`),
			"the messages differ otherwise": replaceOurs("arbitrarily", "first"),
		},
	},
	{
		isUnmanagedEventOfOtherBudget,
		scene{
			cause:     `{do: create, kind: Pod, with: {metadata: {name: six}}}`,
			subject:   list(webBudget, otherBudget, adopted, "PodDisruptionBudget web UnmanagedPods found"),
			reference: list(webBudget, otherBudget, adopted),
		},
		nearMisses{
			"there is one budget":           replace(otherBudget, waitingA),
			"the pod is not adopted":        replace("[{kind: ReplicaSet}]", "[]"),
			"only Kubernetes has the Event": swap,
			"no pod was created":            replace("do: create", "do: patch"),
		},
	},
	{isStatusOfFailedBudget, scene{subject: list(failedBudget(1)), reference: list(failedBudget(2))}, nearMisses{
		"the sync has succeeded":      replace("SyncFailed", "InsufficientPods"),
		"Binnacle allows an eviction": replaceOurs("Allowed: 0", "Allowed: 1"),
	}},
	{
		isRevisionOfDeletedStatefulSet,
		scene{
			subject:   list(deletedSet),
			reference: list(deletedSet, `{kind: ControllerRevision, metadata: {name: web-1, ownerReferences: [{uid: web}]}}`),
		},
		nearMisses{
			"the StatefulSet is not being deleted": replace("deletionTimestamp", "creationTimestamp"),
			"Binnacle has the revision":            swap,
			"it belongs to a DaemonSet":            replace("StatefulSet", "DaemonSet"),
		},
	},
	{
		isDeletionOfRecreatedPod,
		scene{subject: list(parallelSet), reference: list(parallelSet, "StatefulSet web SuccessfulDelete web-1")},
		nearMisses{
			"Binnacle has the Event":  swap,
			"the pods are ordered":    replace("Parallel", "OrderedReady"),
			"there is a partition":    replace("RollingUpdate", "RollingUpdate, rollingUpdate: {partition: 0}"),
			"the strategy is another": replace("RollingUpdate", "OnDelete"),
			"no rollout is under way": replace("new", "old"),
		},
	},
	{
		isRecreatedOldPod,
		scene{
			subject:   list(parallelSet, statefulPod("new", "")),
			reference: list(parallelSet, statefulPod("old", "deletionTimestamp: now,")),
		},
		nearMisses{
			"Binnacle has the old pod":      swap,
			"Binnacle keeps the old pod":    replaceOurs("hash: new", "hash: old"),
			"the pod has run":               replace("Pending", "Running"),
			"Kubernetes keeps the old pod":  replace("deletionTimestamp: now,", ""),
			"the StatefulSet has the block": replace("RollingUpdate", "RollingUpdate, rollingUpdate: {partition: 0}"),
		},
	},
	{
		isEndlessReplacement,
		scene{subject: list(parallelSet), activity: list(settled, endlessWrites)},
		nearMisses{
			"Binnacle keeps writing too": func(s *scene) { s.activity = list(endlessWrites, endlessWrites) },
			"the pods are ordered":       replace("Parallel", "OrderedReady"),
		},
	},
	{isGenerationOfEvictedDaemonPod, scene{subject: list(evictedPod(false)), reference: list(evictedPod(true))}, nearMisses{
		"no DaemonSet deletes the pod": replace("DaemonSet", "ReplicaSet"),
		"the pod is preempted":         replace("DeletionByTaintManager", "PreemptionByScheduler"),
		"Binnacle omits the field":     replaceOurs(", observedGeneration: false", ""),
	}},
	{
		isWaitEventOfNewClaim,
		scene{subject: list(placedClaim), reference: list(placedClaim, "PersistentVolumeClaim data WaitForPodScheduled waiting")},
		nearMisses{
			"the PVC existed before":   func(s *scene) { s.previous = list(`{kind: PersistentVolumeClaim, metadata: {name: data}}`) },
			"no node is selected":      replace("selected-node", "storage-provisioner"),
			"the Event is another one": replace("WaitForPodScheduled", "ExternalProvisioning"),
		},
	},
	{
		isOrderOfDaemonSetRollout,
		scene{
			subject:   list(rollingSet, daemonPod("a", "new"), daemonPod("b", "old")),
			reference: list(rollingSet, daemonPod("a", "old"), daemonPod("b", "new")),
		},
		nearMisses{
			"Binnacle has updated more pods": replaceOurs("old", "new"),
			"Binnacle uses another node":     replaceOurs("$NS-b", "$NS-c"),
			"no rollout is in progress":      replace("updatedNumberScheduled: 1", "updatedNumberScheduled: 2"),
			"the status differs":             replaceOurs("updatedNumberScheduled: 1", "updatedNumberScheduled: 0"),
		},
	},
	{
		isRaceWithForegroundFinalizer,
		scene{
			cause: `{do: delete, with: {propagationPolicy: Foreground}}`,
			subject: list(heldOwner,
				`{kind: ConfigMap, metadata: {name: b, ownerReferences: [{uid: a, blockOwnerDeletion: false}]}}`,
				`{kind: ConfigMap, metadata: {name: c, ownerReferences: [{uid: b}]}}`),
			reference: list(heldOwner),
		},
		nearMisses{
			"the dependent blocks its owner":    replace("false", "true"),
			"the owner still waits":             replace("hold", "foregroundDeletion"),
			"the owner is gone":                 replace("{name: a,", "{name: z,"),
			"the deletion is in the background": replace("Foreground", "Background"),
			"an unrelated object is kept too":   replace("uid: b", "uid: gone"),
		},
	},
	{
		isVictimAmongUnstartedPods,
		scene{
			cause:     `{do: create, kind: Pod, with: {metadata: {name: high}}}`,
			previous:  list(waitingA, waitingB),
			subject:   list(victim("a"), waitingB, preemptor("node-a"), "Pod a Preempted by high"),
			reference: list(waitingA, victim("b"), preemptor("node-b"), "Pod b Preempted by high"),
		},
		nearMisses{
			"the victims have started":    replace("phase: Pending", "startTime: now"),
			"the priorities differ":       replace("node-a, priority: 1", "node-a, priority: 2"),
			"Binnacle preempts both pods": replaceOurs(waitingB, victim("b")),
			"Binnacle preempts no pod":    replaceOurs(victim("a"), waitingA),
			"Binnacle nominates no node":  replaceOurs("nominatedNodeName: node-a", ""),
		},
	},
	{
		isVictimAmongUnstartedPods,
		scene{previous: list(waitingA, terminatingB), subject: list(victim("a"), terminatingB), reference: list(waitingA, terminatingB)},
		nearMisses{
			"the other pod was not terminating": replace("b, deletionTimestamp: now", "b"),
			"it is on another node":             replace(terminatingB, pendingPod("b", "deletionTimestamp: now", "")),
			"it has another priority":           replace(terminatingB, strings.Replace(terminatingB, "priority: 1", "priority: 0", 1)),
			"it has started":                    replace(terminatingB, strings.Replace(terminatingB, "phase: Pending", "startTime: now", 1)),
		},
	},
	{
		isVictimAmongUnstartedPods,
		scene{
			cause:     `{do: create, kind: Pod, with: {metadata: {name: high}}}`,
			previous:  list(waitingA, terminatingB),
			subject:   list(victim("a"), terminatingB, `{kind: Pod, metadata: {name: high}, spec: {topologySpreadConstraints: [{}], nodeName: node-a}}`),
			reference: list(waitingA, terminatingB, `{kind: Pod, metadata: {name: high}, spec: {topologySpreadConstraints: [{}]}}`),
		},
		nearMisses{
			"the preemptor needs the victim's room": replace("topologySpreadConstraints", "containers"),
			"both have the same victims":            replaceOurs(victim("a"), waitingA),
		},
	},
	{
		isRaceOfAdoptionWithScheduler,
		scene{
			cause:     `{do: create, kind: Pod, with: {metadata: {name: six}}}`,
			previous:  list(replicaSet(0), waitingA),
			subject:   list(replicaSet(1), waitingA, adopted, "Pod six Scheduled assigned"),
			reference: list(replicaSet(0), waitingA),
		},
		nearMisses{
			"Binnacle has deleted no pod":  replaceOurs("deletionTimestamp: now, ", ""),
			"nobody has adopted the pod":   replace("[{kind: ReplicaSet}]", "[]"),
			"the ReplicaSet miscounts":     replaceOurs("terminatingReplicas: 1", "terminatingReplicas: 2"),
			"the step has created nothing": replace("do: create", "do: patch"),
		},
	},
	{
		isRaceOfScalingWithRollout,
		scene{
			cause:     `{do: patch, kind: Deployment, with: {spec: {replicas: 5, template: {}}}}`,
			previous:  list(deployment),
			subject:   list(replicaSet(1), waitingA, terminatingB),
			reference: list(replicaSet(0), waitingA),
		},
		nearMisses{
			"the step only scales":       replace(", template: {}", ""),
			"the step scales down":       replace("replicas: 5", "replicas: 3"),
			"the step does not scale":    replace("replicas: 5, ", ""),
			"the pod is not terminating": replace("b, deletionTimestamp: now", "b"),
			"the pod has started":        replace("phase: Pending", "phase: Running"),
			"the ReplicaSet miscounts":   replaceOurs("terminatingReplicas: 1", "terminatingReplicas: 2"),
		},
	},
}

func TestAnExemptDifferenceStaysExemptUntilItChanges(t *testing.T) {
	first := outcome{}.compared(state(failedBudget(1)), state(failedBudget(2)))
	recovered := func(healthy int) snapshot {
		return state(strings.Replace(failedBudget(healthy), "SyncFailed", "Other", 1))
	}

	if later := first.compared(recovered(1), recovered(2)); len(later.differences) > 0 || len(later.exempted) != 1 {
		t.Errorf("unchanged: differences are %v, exempted are %v", later.differences, later.exempted)
	}
	if later := first.compared(recovered(0), recovered(2)); len(later.differences) != 1 {
		t.Errorf("changed: differences are %v", later.differences)
	}
}

func TestVerdicts(t *testing.T) {
	after := func(actions int, differences ...difference) outcome {
		return outcome{history: make([]result, actions), differences: differences}
	}
	fault, other := difference{"Job", "a", ".status.active", "1", "2"}, difference{"Job", "a", ".status.active", "1", "3"}
	tied := examples[slices.IndexFunc(examples, func(e example) bool { return nameOf(e.explains) == nameOf(ties[0]) })].scene.outcome()
	tiedWithFault := tied
	tiedWithFault.differences = append(slices.Clone(tied.differences), fault)
	for name, c := range map[string]struct {
		first outcome
		// lastReplay follows replays that end like the first run.
		lastReplay outcome
		want       verdict
	}{
		"nothing differs":                       {after(3), outcome{}, same},
		"an exemption was needed":               {outcome{exempted: []difference{fault}}, outcome{}, exempt},
		"a tie explains everything":             {tied, tied, tie},
		"a tie explains only a part":            {tiedWithFault, tiedWithFault, different},
		"a replay has Binnacle's result":        {after(3, fault), after(3), kubernetesVaries},
		"a replay has a third result":           {after(3, fault), after(3, other), different},
		"a replay agrees, but ends early":       {after(3, fault), after(2), different},
		"Kubernetes always has the same result": {after(3, fault), after(3, fault), different},
		"Binnacle never stops writing":          {after(3, difference{subject: endlessWrites}), after(3), different},
	} {
		unchanged := func() outcome { return c.first }
		varying := func(parallel int32) func() outcome {
			var replays atomic.Int32
			return func() outcome {
				if replays.Add(1) == replayRounds*parallel {
					return c.lastReplay
				}
				return c.first
			}
		}
		if got := judge(c.first, varying(replaysAtOnce), unchanged); got != c.want {
			t.Errorf("%s: the verdict is %q, not %q", name, got, c.want)
		}
		if c.want == kubernetesVaries {
			c.want = variesWithPauses
		}
		if got := judge(c.first, unchanged, varying(replaysWithPausesAtOnce)); got != c.want {
			t.Errorf("%s, with pauses: the verdict is %q, not %q", name, got, c.want)
		}
	}
}

func TestARecordingHoldsOnlyItsLastResult(t *testing.T) {
	r := &recording{remaining: []result{{200, state(waitingA)}, {404, state(waitingB)}}}
	if status := r.plan(step{})[0](); status != 200 || r.changedAt().After(time.Now()) {
		t.Errorf("the first result has status %d and is held until %s", status, r.changedAt())
	}
	start := time.Now()
	if status := r.plan(step{})[0](); status != 404 || r.changedAt().Before(start.Add(patience)) || r.snapshot().objects[0].name != "b" {
		t.Errorf("the last result has status %d and is held until %s", status, r.changedAt())
	}
}

func TestEachVerdictHasABudget(t *testing.T) {
	const total = 1000
	for _, v := range []verdict{exempt, tie, kubernetesVaries, variesWithPauses} {
		limit := int(total*budgets[v]/100) + allowance
		if messages := overBudget(map[verdict]int{same: total - limit, v: limit}, 1); len(messages) > 0 {
			t.Errorf("within the budget: %v", messages)
		}
		if len(overBudget(map[verdict]int{same: total - limit - 1, v: limit + 1}, 1)) != 1 {
			t.Errorf("%d scenarios may be %q", limit+1, v)
		}
	}
	if len(overBudget(map[verdict]int{same: total, different: 1}, 9)) != 1 {
		t.Error("a scenario may be different")
	}
}
