package main

import (
	"context"
	"strconv"
	"strings"
	"sync"

	"k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/internalversion"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/apiserver/pkg/endpoints/request"
	"k8s.io/apiserver/pkg/registry/rest"
	"k8s.io/metrics/pkg/apis/metrics"
)

// store keeps the objects of one resource in memory.
type store struct {
	rest.TableConvertor
	resource, singular string
	namespaced         bool
	object, list       runtime.Object

	lock    sync.Mutex
	objects map[string]runtime.Object
	// The revision is their number.
	events   []watch.Event
	watchers *watch.Broadcaster
}

var (
	_ rest.Creater              = &store{}
	_ rest.Getter               = &store{}
	_ rest.Lister               = &store{}
	_ rest.Watcher              = &store{}
	_ rest.GracefulDeleter      = &store{}
	_ rest.Scoper               = &store{}
	_ rest.SingularNameProvider = &store{}
)

func newStore(resource, singular string, namespaced bool, object, list runtime.Object) *store {
	return &store{
		TableConvertor: rest.NewDefaultTableConvertor(metrics.Resource(resource)),
		resource:       resource,
		singular:       singular,
		namespaced:     namespaced,
		object:         object,
		list:           list,
		objects:        map[string]runtime.Object{},
		watchers:       watch.NewBroadcaster(100, watch.WaitIfChannelFull),
	}
}

func (s *store) New() runtime.Object     { return s.object.DeepCopyObject() }
func (s *store) NewList() runtime.Object { return s.list.DeepCopyObject() }
func (s *store) Destroy()                {}
func (s *store) NamespaceScoped() bool   { return s.namespaced }
func (s *store) GetSingularName() string { return s.singular }
func (s *store) key(ctx context.Context, name string) string {
	return request.NamespaceValue(ctx) + "/" + name
}

func (s *store) Create(
	ctx context.Context, object runtime.Object, validate rest.ValidateObjectFunc, _ *metav1.CreateOptions,
) (runtime.Object, error) {
	if err := validate(ctx, object.DeepCopyObject()); err != nil {
		return nil, err
	}
	accessor, err := meta.Accessor(object)
	if err != nil {
		return nil, err
	}
	s.lock.Lock()
	defer s.lock.Unlock()
	key := s.key(ctx, accessor.GetName())
	if _, exists := s.objects[key]; exists {
		return nil, errors.NewAlreadyExists(metrics.Resource(s.resource), accessor.GetName())
	}
	s.objects[key] = object
	return object, s.record(watch.Added, object)
}

// record gives an object the next revision and reports its change.
func (s *store) record(change watch.EventType, object runtime.Object) error {
	accessor, err := meta.Accessor(object)
	if err != nil {
		return err
	}
	accessor.SetResourceVersion(strconv.Itoa(len(s.events) + 1))
	s.events = append(s.events, watch.Event{Type: change, Object: object.DeepCopyObject()})
	return s.watchers.Action(change, object.DeepCopyObject())
}

func (s *store) Get(ctx context.Context, name string, _ *metav1.GetOptions) (runtime.Object, error) {
	s.lock.Lock()
	defer s.lock.Unlock()
	object, exists := s.objects[s.key(ctx, name)]
	if !exists {
		return nil, errors.NewNotFound(metrics.Resource(s.resource), name)
	}
	return object.DeepCopyObject(), nil
}

func (s *store) List(ctx context.Context, _ *internalversion.ListOptions) (runtime.Object, error) {
	s.lock.Lock()
	defer s.lock.Unlock()
	found := []runtime.Object{}
	for key, object := range s.objects {
		if namespace := request.NamespaceValue(ctx); namespace == "" || strings.HasPrefix(key, namespace+"/") {
			found = append(found, object.DeepCopyObject())
		}
	}
	list := s.NewList()
	accessor, err := meta.ListAccessor(list)
	if err != nil {
		return nil, err
	}
	accessor.SetResourceVersion(strconv.Itoa(len(s.events)))
	return list, meta.SetList(list, found)
}

// Watch reports the changes since a revision, or all that led to the present objects.
func (s *store) Watch(ctx context.Context, options *internalversion.ListOptions) (watch.Interface, error) {
	s.lock.Lock()
	defer s.lock.Unlock()
	since, err := strconv.Atoi(options.ResourceVersion)
	if err != nil || since > len(s.events) {
		since = 0
	}
	all, err := s.watchers.WatchWithPrefix(s.events[since:])
	if err != nil {
		return nil, err
	}
	namespace := request.NamespaceValue(ctx)
	return watch.Filter(all, func(event watch.Event) (watch.Event, bool) {
		accessor, err := meta.Accessor(event.Object)
		return event, err == nil && (namespace == "" || accessor.GetNamespace() == namespace)
	}), nil
}

func (s *store) Delete(
	ctx context.Context, name string, validate rest.ValidateObjectFunc, options *metav1.DeleteOptions,
) (runtime.Object, bool, error) {
	object, err := s.Get(ctx, name, &metav1.GetOptions{})
	if err != nil {
		return nil, false, err
	}
	if err := validate(ctx, object); err != nil {
		return nil, false, err
	}
	s.lock.Lock()
	defer s.lock.Unlock()
	delete(s.objects, s.key(ctx, name))
	return object, true, s.record(watch.Deleted, object)
}
