package main

import (
	"fmt"
	"net/http"
	"reflect"
	"slices"
	"sync"
	"time"
)

// sandbox is the part of a cluster that one run uses: a namespace, and the nodes and volumes named after it.
type sandbox struct {
	cluster   *cluster
	namespace string
	// addresses counts the pod IPs that the kubelet has assigned.
	addresses int

	lock    sync.Mutex
	objects map[reference]object
	// reported has the UIDs of the pods whose status the kubelet has written, by name.
	reported map[string][]string
	// unschedulable has the pods with a FailedScheduling Event, which is not compared: see dropNoise.
	unschedulable map[string]bool
	// events has every other Event ever seen, without its count and times.
	events     map[event]bool
	aliases    aliases
	lastChange time.Time
}

type reference struct{ kind, name string }

type event struct{ Kind, Name, Type, Reason, Message, Component string }

func newSandbox(c *cluster, namespace string) *sandbox {
	box := &sandbox{
		reported: map[string][]string{},
		cluster:  c, namespace: namespace, unschedulable: map[string]bool{},
		objects: map[reference]object{}, events: map[event]bool{}, aliases: aliases{namespace: placeholder},
	}
	c.sandboxes.Store(namespace, box)
	status, body := c.request(http.MethodPost, "/api/v1/namespaces", object{"metadata": object{"name": namespace}})
	if status != http.StatusCreated {
		check(fmt.Errorf("cannot create a namespace on %s: %s", c.host, body))
	}
	return box
}

func (b *sandbox) observe(kindName string, o object, deleted bool) {
	b.lock.Lock()
	defer b.lock.Unlock()
	key := reference{kindName, get[string](o, "metadata", "name")}
	switch {
	case kindName == "Event" && o["reason"] == "FailedScheduling":
		b.unschedulable[eventOf(o).Name] = true
		return
	case kindName == "Event" && eventOf(o).Kind == "HorizontalPodAutoscaler" && o["type"] == "Warning":
		// An HPA repeats its warnings in every round, so the spam filter soon drops some. Its conditions have the same texts.
		return
	case kindName == "Event":
		e := eventOf(o)
		if b.events[e] {
			return
		}
		b.events[e] = true
	case deleted:
		delete(b.objects, key)
	case reflect.DeepEqual(b.objects[key], o):
		return
	default:
		b.aliases.learn(kindName, o)
		b.objects[key] = o
	}
	b.lastChange = time.Now()
}

func (b *sandbox) changedAt() time.Time {
	b.lock.Lock()
	defer b.lock.Unlock()
	return b.lastChange
}

func (b *sandbox) path(r reference) string {
	return kinds[r.kind].path(b.namespace) + "/" + r.name
}

// resync makes the controllers look at their objects again, and reports whether there are any. Kubernetes misses some
// changes until then, such as a deleted node in the status of a DaemonSet.
func (b *sandbox) resync() bool {
	touched := false
	for _, o := range b.snapshot().objects {
		if slices.Contains([]string{"DaemonSet", "Deployment", "PodDisruptionBudget", "Service", "StatefulSet"}, o.kind) {
			// A finalizer, because controllers copy labels and annotations to other objects.
			for _, field := range []string{"finalizers", "$deleteFromPrimitiveList/finalizers"} {
				b.send(http.MethodPatch, b.path(o.reference), object{"metadata": object{field: []any{"example.com/resync"}}})
			}
			touched = true
		}
	}
	return touched
}

// close removes everything, because the cost of scheduling a pod grows with the nodes and pods of the cluster.
func (b *sandbox) close() {
	defer b.cluster.sandboxes.Delete(b.namespace)
	b.cluster.request(http.MethodDelete, "/api/v1/namespaces/"+b.namespace, nil)
	for deadline := time.Now().Add(settleLimit); time.Now().Before(deadline); time.Sleep(pollPeriod) {
		remaining := b.snapshot().objects
		if len(remaining) == 0 {
			return
		}
		for _, o := range remaining {
			b.cluster.request(http.MethodDelete, b.path(o.reference), object{"gracePeriodSeconds": 0, "propagationPolicy": "Background"})
			if get[[]any](o.actual, "metadata", "finalizers") != nil {
				b.cluster.request(http.MethodPatch, b.path(o.reference), object{"metadata": object{"finalizers": nil}})
			}
		}
	}
}
