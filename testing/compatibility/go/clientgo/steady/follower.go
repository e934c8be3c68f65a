package main

import (
	"context"
	"fmt"
	"maps"
	"strconv"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/cache"
)

// follower notes the events of an informer.
type follower struct {
	name string
	lock sync.Mutex
	seen map[change]bool
	// last is the number of the last change of each object, versions the resourceVersion of those that exist.
	last     map[string]int
	versions map[string]string
}

func follow(ctx context.Context, client kubernetes.Interface, name string) (*follower, error) {
	made := &follower{name: name, seen: map[change]bool{}, last: map[string]int{}, versions: map[string]string{}}
	factory := informers.NewSharedInformerFactoryWithOptions(client, 0, informers.WithNamespace(namespace))
	handler, err := factory.Core().V1().ConfigMaps().Informer().AddEventHandler(made)
	if err != nil {
		return nil, err
	}
	factory.Start(ctx.Done())
	bounded, cancel := context.WithTimeout(ctx, catchUpWithin)
	defer cancel()
	if !cache.WaitForCacheSync(bounded.Done(), handler.HasSynced) {
		return nil, fmt.Errorf("%s has no state after %s", name, catchUpWithin)
	}
	return made, nil
}

func (f *follower) OnAdd(object any, _ bool) { f.onWrite(object.(*corev1.ConfigMap)) }

func (f *follower) OnUpdate(_, object any) { f.onWrite(object.(*corev1.ConfigMap)) }

func (f *follower) onWrite(object *corev1.ConfigMap) {
	f.lock.Lock()
	defer f.lock.Unlock()
	// An informer that lists again tells of the objects that have not changed too.
	if f.versions[object.Name] == object.ResourceVersion {
		return
	}
	f.versions[object.Name] = object.ResourceVersion
	if number, err := strconv.Atoi(object.Data["change"]); err == nil {
		f.note(change{object.Name, number})
	}
}

func (f *follower) OnDelete(object any) {
	f.lock.Lock()
	defer f.lock.Unlock()
	switch gone := object.(type) {
	case *corev1.ConfigMap:
		delete(f.versions, gone.Name)
		f.note(change{gone.Name, deletion})
	case cache.DeletedFinalStateUnknown:
		delete(f.versions, gone.Obj.(*corev1.ConfigMap).Name)
	}
}

func (f *follower) note(event change) {
	if last, known := f.last[event.object]; known && event.number <= last {
		fmt.Printf("WRONG %s saw change %d of %s after change %d\n", f.name, event.number, event.object, last)
	}
	f.last[event.object] = event.number
	f.seen[event] = true
}

func (f *follower) hasSeen(event change) bool {
	f.lock.Lock()
	defer f.lock.Unlock()
	return f.seen[event]
}

// await waits until the events add up to the final state.
func (f *follower) await(final *corev1.ConfigMapList) {
	wanted := map[string]string{}
	for _, object := range final.Items {
		wanted[object.Name] = object.ResourceVersion
	}
	for deadline := time.Now().Add(catchUpWithin); time.Now().Before(deadline); time.Sleep(20 * time.Millisecond) {
		f.lock.Lock()
		same := maps.Equal(f.versions, wanted)
		f.lock.Unlock()
		if same {
			return
		}
	}
	fmt.Printf("WRONG %s does not have the final state after %s\n", f.name, catchUpWithin)
}
