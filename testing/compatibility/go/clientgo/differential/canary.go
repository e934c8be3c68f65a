package main

import (
	"net/http"
	"sync/atomic"
	"time"
)

// canary measures how far a cluster has caught up. On a busy machine, controllers that write nothing may only be
// waiting for CPU time, and the next action would race with them.
type canary struct {
	box *sandbox
	// passed is the start of the last round trip that has ended, in Unix nanoseconds.
	passed atomic.Int64
}

// startCanary deletes the pod of a ReplicaSet again and again. Each time, it waits until the controller has replaced the
// pod and the scheduler has reported that no node fits, in a condition and an Event. Every six minutes, kube-scheduler
// holds back new Events until it has rewritten all repeated ones, one by one.
func startCanary(box *sandbox) *canary {
	labels := object{"app": "canary"}
	template := object{
		"metadata": object{"labels": labels},
		"spec":     object{"containers": []any{object{"name": "main", "image": "app"}}},
	}
	set := object{"metadata": object{"name": "canary"}, "spec": object{"selector": object{"matchLabels": labels}, "template": template}}
	create(box, step{Kind: "ReplicaSet", With: set})[0]()
	c := &canary{box: box}
	go func() {
		for pod := c.awaitPod(""); ; time.Sleep(pollPeriod) {
			if c.isAlone() {
				continue
			}
			start := time.Now()
			box.send(http.MethodDelete, box.path(pod), nil)
			pod = c.awaitPod(pod.name)
			c.passed.Store(start.UnixNano())
		}
	}()
	return c
}

// isAlone reports whether no scenario uses the cluster, which then should take no CPU time from the others.
func (c *canary) isAlone() bool {
	for _, box := range c.box.cluster.sandboxes.Range {
		if box != c.box {
			return false
		}
	}
	return true
}

func (c *canary) awaitPod(deleted string) reference {
	for ; ; time.Sleep(pollPeriod / 5) {
		if pod, found := c.otherPod(deleted); found {
			return pod
		}
	}
}

// otherPod avoids a snapshot, whose cost grows with the Events of all earlier pods.
func (c *canary) otherPod(deleted string) (reference, bool) {
	c.box.lock.Lock()
	defer c.box.lock.Unlock()
	for key, o := range c.box.objects {
		if key.kind == "Pod" && key.name != deleted && get[any](o, "status", "conditions") != nil && c.box.unschedulable[key.name] {
			return key, true
		}
	}
	return reference{}, false
}

// caughtUpTo returns a time before which the cluster has had the chance to react to everything.
func (b *sandbox) caughtUpTo() time.Time {
	return time.Unix(0, b.cluster.canary.passed.Load())
}
