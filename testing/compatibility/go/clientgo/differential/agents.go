package main

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"time"
)

// longAgo is the time of everything that the kubelet reports, so that no backoff or minReadySeconds is pending.
const longAgo = "2020-01-01T00:00:00Z"

// brokenImage never becomes ready.
const brokenImage = "broken"

const exitCodeOfKill = 137

// syncPods does one pass of the kubelets: it starts the bound pods, and removes those that are being deleted.
func syncPods(b *sandbox, _ step) []action {
	var actions []action
	for _, pod := range b.snapshot().ofKind("Pod") {
		switch {
		case get[string](pod.actual, "spec", "nodeName") == "":
		case get[float64](pod.actual, "metadata", "deletionGracePeriodSeconds") > 0:
			if phase := phaseOf(pod); phase == "Pending" || phase == "Running" {
				actions = append(actions, func() int { return b.reportExit(pod, exitCodeOfKill) })
			}
			actions = append(actions, func() int {
				uid := object{"uid": get[string](pod.actual, "metadata", "uid")}
				return b.send(http.MethodDelete, b.path(pod.reference), object{"gracePeriodSeconds": 0, "preconditions": uid})
			})
		case phaseOf(pod) == "Pending":
			actions = append(actions, func() int { return b.reportRunning(pod, containerOf(pod)["image"] != brokenImage, 0) })
		}
	}
	return actions
}

func onRunningPod(verb func(*sandbox, step, canonicalObject) int) func(*sandbox, step) []action {
	return func(b *sandbox, s step) []action {
		running := slices.DeleteFunc(b.snapshot().ofKind("Pod"), func(o canonicalObject) bool { return phaseOf(o) != "Running" })
		return onOneOf(running, s, func(o canonicalObject) int { return verb(b, s, o) })
	}
}

func exit(b *sandbox, s step, pod canonicalObject) int {
	return b.reportExit(pod, int(get[float64](s.With, "code")))
}

func probe(b *sandbox, s step, pod canonicalObject) int {
	return b.reportRunning(pod, get[bool](s.With, "ready"), int(get[float64](s.With, "restarts")))
}

func (b *sandbox) reportRunning(pod canonicalObject, ready bool, restarts int) int {
	status := b.podStatus(pod, "Running", ready, restarts, object{"running": object{"startedAt": longAgo}})
	if get[string](pod.actual, "status", "podIP") == "" {
		b.addresses++
		// Preemption breaks a tie of start times by the order of its cache.
		status["startTime"] = must(time.Parse(time.RFC3339, longAgo)).Add(time.Duration(b.addresses) * time.Second)
		status["podIP"] = fmt.Sprintf("10.244.0.%d", b.addresses)
	}
	return b.send(http.MethodPatch, b.path(pod.reference)+"/status", object{"status": status})
}

func (b *sandbox) reportExit(pod canonicalObject, code int) int {
	phase := "Failed"
	if code == 0 {
		phase = "Succeeded"
	}
	state := object{"terminated": object{"exitCode": code, "startedAt": longAgo, "finishedAt": longAgo}}
	return b.send(http.MethodPatch, b.path(pod.reference)+"/status", object{"status": b.podStatus(pod, phase, false, 0, state)})
}

// transitionTime is a second later for each earlier pod with the same name. The endpoints controllers remember the
// time by name, and would take a replacement with the same time for no change.
func (b *sandbox) transitionTime(pod canonicalObject) time.Time {
	b.lock.Lock()
	defer b.lock.Unlock()
	if !slices.Contains(b.reported[pod.name], pod.uid()) {
		b.reported[pod.name] = append(b.reported[pod.name], pod.uid())
	}
	earlier := slices.Index(b.reported[pod.name], pod.uid())
	return must(time.Parse(time.RFC3339, longAgo)).Add(time.Duration(earlier) * time.Second)
}

func (b *sandbox) podStatus(pod canonicalObject, phase string, ready bool, restarts int, state object) object {
	readiness := "False"
	if ready {
		readiness = "True"
	}
	container := containerOf(pod)
	return object{
		"phase":      phase,
		"startTime":  cmp.Or(get[string](pod.actual, "status", "startTime"), longAgo),
		"conditions": []any{object{"type": "Ready", "status": readiness, "lastTransitionTime": b.transitionTime(pod)}},
		"containerStatuses": []any{object{
			"name": container["name"], "image": container["image"], "ready": ready, "restartCount": restarts, "state": state,
		}},
	}
}

func phaseOf(pod canonicalObject) string {
	return get[string](pod.actual, "status", "phase")
}

func containerOf(pod canonicalObject) object {
	return get[[]any](pod.actual, "spec", "containers")[0].(object)
}

// provision does one pass of a CSI driver's provisioner: it creates a volume for each PVC that waits for one.
func provision(b *sandbox, _ step) []action {
	var actions []action
	for _, claim := range b.snapshot().ofKind("PersistentVolumeClaim") {
		driver := get[string](claim.actual, "metadata", "annotations", "volume.kubernetes.io/storage-provisioner")
		if driver == "" || get[string](claim.actual, "spec", "volumeName") != "" {
			continue
		}
		name, spec := b.namespace+"-for-"+claim.name, get[object](claim.actual, "spec")
		betaClass := get[string](claim.actual, "metadata", "annotations", "volume.beta.kubernetes.io/storage-class")
		volume := object{
			"metadata": object{"name": name, "annotations": object{"pv.kubernetes.io/provisioned-by": driver}},
			"spec": object{
				"accessModes":                   spec["accessModes"],
				"volumeMode":                    spec["volumeMode"],
				"storageClassName":              cmp.Or(betaClass, get[string](spec, "storageClassName")),
				"capacity":                      get[object](spec, "resources", "requests"),
				"csi":                           object{"driver": driver, "volumeHandle": name},
				"persistentVolumeReclaimPolicy": "Delete",
				"claimRef": object{
					"apiVersion": "v1", "kind": claim.kind, "namespace": b.namespace, "name": claim.name,
					"uid": get[string](claim.actual, "metadata", "uid"),
				},
			},
		}
		actions = append(actions, func() int { return b.send(http.MethodPost, kinds["PersistentVolume"].path(""), volume) })
	}
	return actions
}
