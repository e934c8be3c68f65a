package main

import (
	"maps"
	"net/http"
	"slices"
	"time"
)

// action is one request, or several that belong together. It returns the HTTP status.
type action func() int

// verbs turn a step into actions. The clusters settle after each action, so that no controller races with the next.
var verbs = map[string]func(*sandbox, step) []action{
	"create":    create,
	"patch":     onTarget(patch),
	"own":       onTarget(own),
	"delete":    onTarget(remove),
	"purge":     purge,
	"evict":     onTarget(evict),
	"exit":      onRunningPod(exit),
	"probe":     onRunningPod(probe),
	"kubelet":   syncPods,
	"provision": provision,
}

func (b *sandbox) plan(s step) []action {
	return verbs[s.Do](b, s)
}

func (b *sandbox) send(method, path string, body object) int {
	status, _ := b.cluster.request(method, path, body)
	return status
}

// create confines pods to the nodes of their own run.
func create(b *sandbox, s step) []action {
	if s.With == nil {
		return nil
	}
	switch {
	case s.Kind == "Node":
		child(s.With, "metadata", "labels")["run"] = b.namespace
	case s.Kind == "Pod":
		child(s.With, "spec", "nodeSelector")["run"] = b.namespace
	case get[object](s.With, "spec", "template") != nil:
		child(s.With, "spec", "template", "spec", "nodeSelector")["run"] = b.namespace
	}
	return []action{func() int { return b.send(http.MethodPost, kinds[s.Kind].path(b.namespace), s.With) }}
}

func onTarget(verb func(*sandbox, step, canonicalObject) int) func(*sandbox, step) []action {
	return func(b *sandbox, s step) []action {
		return onOneOf(b.snapshot().ofKind(s.Kind), s, func(o canonicalObject) int { return verb(b, s, o) })
	}
}

// onOneOf does nothing if the step's object does not exist.
func onOneOf(candidates []canonicalObject, s step, act func(canonicalObject) int) []action {
	if s.Name != "" {
		candidates = slices.DeleteFunc(candidates, func(o canonicalObject) bool { return o.name != s.Name })
	}
	if len(candidates) == 0 {
		return nil
	}
	return []action{func() int { return act(candidates[s.Pick%len(candidates)]) }}
}

func patch(b *sandbox, s step, target canonicalObject) int {
	if target.kind == "PersistentVolume" && target.isBeingDeleted() {
		// If it lost its claimRef, Kubernetes would delete it before its periodic pass could bind it again.
		return http.StatusOK
	}
	path := b.path(target.reference)
	if s.With["status"] != nil && kinds[target.kind].apiVersion != customAPI {
		path += "/status"
	}
	return b.send(http.MethodPatch, path, s.With)
}

// own adds an owner reference. Its UID is that of the object `with.owner`, or a made-up one if that does not exist.
// `with.reference` overrides fields of the reference.
func own(b *sandbox, s step, target canonicalObject) int {
	ownerKind, name := get[string](s.With, "owner", "kind"), get[string](s.With, "owner", "name")
	owner := object{
		"apiVersion": kinds[ownerKind].apiVersion, "kind": ownerKind, "name": name,
		"uid": "00000000-0000-0000-0000-000000000000",
	}
	for _, o := range b.snapshot().ofKind(ownerKind) {
		if o.name == name {
			owner["uid"] = get[string](o.actual, "metadata", "uid")
		}
	}
	maps.Copy(owner, get[object](s.With, "reference"))
	return b.send(http.MethodPatch, b.path(target.reference), object{"metadata": object{"ownerReferences": []any{owner}}})
}

func remove(b *sandbox, s step, target canonicalObject) int {
	status := b.send(http.MethodDelete, b.path(target.reference), s.With)
	if target.kind == "Node" {
		collectPods(b, target.name)
	}
	return status
}

// purge deletes an object, and then removes its finalizers. The clusters settle in between, so both see the object
// terminating. Without a finalizer, a controller would see that state only by chance.
func purge(b *sandbox, s step) []action {
	return slices.Concat(onTarget(remove)(b, s), onTarget(removeFinalizers)(b, s))
}

func removeFinalizers(b *sandbox, _ step, target canonicalObject) int {
	return b.send(http.MethodPatch, b.path(target.reference), object{"metadata": object{"finalizers": nil}})
}

// quarantine stands for the 40 seconds that the pod garbage collector waits after a node is gone.
const quarantine = 400 * time.Millisecond

// collectPods deletes the pods of a deleted node, as the pod garbage collector does. Watches of different resources are
// not ordered, so without the quarantine either cluster could replace a pod and bind the new one to that node.
func collectPods(b *sandbox, node string) {
	for end := time.Now().Add(quarantine); b.caughtUpTo().Before(end) && time.Since(end) < settleLimit; {
		time.Sleep(pollPeriod)
	}
	for _, pod := range b.snapshot().ofKind("Pod") {
		if get[string](pod.actual, "spec", "nodeName") == node {
			b.send(http.MethodDelete, b.path(pod.reference), object{"gracePeriodSeconds": 0})
		}
	}
}

func evict(b *sandbox, _ step, target canonicalObject) int {
	eviction := object{"apiVersion": "policy/v1", "kind": "Eviction", "metadata": object{"name": target.name}}
	return b.send(http.MethodPost, b.path(target.reference)+"/eviction", eviction)
}
