package main

import (
	"context"
	"fmt"
	"math/rand/v2"
	"sync/atomic"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
)

const progressEvery = 100 * time.Millisecond

// delivery is a response with events, or a notification of progress.
type delivery struct {
	events   []*mvccpb.Event
	progress int64

	// resumed is true of the first delivery of each watch but the first.
	resumed bool
}

// watcher follows keys from the first revision on. When its watch ends it goes on after the last revision that it knows.
type watcher struct {
	servers servers
	random  *rand.Rand
	keys    span

	// restless makes it end its watches after a moment, too.
	restless bool

	revision   atomic.Int64
	deliveries []delivery
	lastFault  error
}

func (w *watcher) String() string {
	return fmt.Sprintf("the watcher of %q at %d servers, the first %s", w.keys.first, len(w.servers), w.servers[0].Target())
}

func (w *watcher) run(ctx context.Context) {
	for ; ctx.Err() == nil; time.Sleep(pause) {
		if err := w.watchOnce(ctx); ctx.Err() == nil {
			w.lastFault = err
		}
	}
}

func (w *watcher) watchOnce(ctx context.Context) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	if w.restless {
		defer time.AfterFunc(time.Duration(100+w.random.IntN(1500))*time.Millisecond, cancel).Stop()
	}
	stream, err := pb.NewWatchClient(w.servers.any(w.random)).Watch(ctx)
	if err != nil {
		return err
	}
	create := &pb.WatchCreateRequest{
		Key: []byte(w.keys.first), RangeEnd: []byte(w.keys.end), StartRevision: w.revision.Load() + 1, PrevKv: true,
	}
	if err := stream.Send(&pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{CreateRequest: create}}); err != nil {
		return err
	}
	go askForProgress(stream)
	for resumed := len(w.deliveries) > 0; ; {
		response, err := stream.Recv()
		switch {
		case err != nil:
			return err
		case response.Canceled:
			return fmt.Errorf("the server ended the watch: %v", response)
		case response.Created:
			continue
		case len(response.Events) == 0:
			w.deliveries = append(w.deliveries, delivery{progress: response.Header.Revision, resumed: resumed})
			w.revision.Store(max(w.revision.Load(), response.Header.Revision))
		default:
			w.deliveries = append(w.deliveries, delivery{events: response.Events, resumed: resumed})
			w.revision.Store(response.Events[len(response.Events)-1].Kv.ModRevision)
		}
		resumed = false
	}
}

func askForProgress(stream pb.Watch_WatchClient) {
	request := &pb.WatchRequest{RequestUnion: &pb.WatchRequest_ProgressRequest{ProgressRequest: &pb.WatchProgressRequest{}}}
	for stream.Send(request) == nil {
		time.Sleep(progressEvery)
	}
}

// await returns when the watcher has got as far as the revision, or the time is over.
func (w *watcher) await(ctx context.Context, revision int64) {
	for w.revision.Load() < revision && ctx.Err() == nil {
		time.Sleep(pause)
	}
}

// eventsUpTo leaves out what a write that timed out may have changed after the last state was read.
func (w *watcher) eventsUpTo(revision int64) []*mvccpb.Event {
	var events []*mvccpb.Event
	for _, delivery := range w.deliveries {
		for _, event := range delivery.events {
			if event.Kv.ModRevision <= revision {
				events = append(events, event)
			}
		}
	}
	return events
}
