package main

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/protobuf/proto"
)

// observation is what the clients have seen.
type observation struct {
	writers  []*writer
	watchers []*watcher

	// late is the one of the watchers that began when all was over. What it got is the history, which is held against what
	// the writers were told; the others are held against the history.
	late *watcher
	last state
}

var guarantees = []struct {
	name  string
	check func(*observation) error
}{
	{"filter", ofEachWatcher(filter)},
	{"ordered", ofEachWatcher(ordered)},
	{"unique", ofEachWatcher(unique)},
	{"atomic", ofEachWatcher(atomicDeliveries)},
	{"reliable", ofEachWatcher(reliable)},
	{"resumable", resumable},
	{"bookmarkable", ofEachWatcher(bookmarkable)},
	{"previous", previous},
	{"created", created},
	{"each acknowledged write is one revision", acknowledgedWrites},
	{"the keys of a lease go in one revision", leasesEndAtOnce},
	{"each range read is the history up to its revision", statesFollow},
	{"a range of more than 256 keys was deleted", largeDeletion},
}

func (o *observation) history() []*mvccpb.Event { return o.late.eventsUpTo(o.last.revision) }

func (o *observation) summary() string {
	commits, failures := 0, 0
	for _, writer := range o.writers {
		commits += len(writer.commits)
		failures += writer.failures
	}
	return fmt.Sprintf("%d acknowledged writes, %d failed requests, %d events, %d watchers, %d resumptions",
		commits, failures, len(o.history()), len(o.watchers), o.resumptions())
}

func (o *observation) resumptions() (count int) {
	for _, watcher := range o.watchers {
		for _, delivery := range watcher.deliveries {
			if delivery.resumed {
				count++
			}
		}
	}
	return count
}

func ofEachWatcher(check func(*observation, *watcher) error) func(*observation) error {
	return func(o *observation) error {
		for _, watcher := range o.watchers {
			if err := check(o, watcher); err != nil {
				return fmt.Errorf("%v: %w", watcher, err)
			}
		}
		return nil
	}
}

func filter(o *observation, w *watcher) error {
	for _, event := range w.eventsUpTo(o.last.revision) {
		if !w.keys.contains(event.Kv.Key) {
			return fmt.Errorf("got %v", event)
		}
	}
	return nil
}

func ordered(o *observation, w *watcher) error {
	events := w.eventsUpTo(o.last.revision)
	for i := 1; i < len(events); i++ {
		if events[i].Kv.ModRevision < events[i-1].Kv.ModRevision {
			return fmt.Errorf("got %v after %v", events[i], events[i-1])
		}
	}
	return nil
}

func unique(o *observation, w *watcher) error {
	seen := map[string]bool{}
	for _, event := range w.eventsUpTo(o.last.revision) {
		change := fmt.Sprintf("%s at %d", event.Kv.Key, event.Kv.ModRevision)
		if seen[change] {
			return fmt.Errorf("got %s twice", change)
		}
		seen[change] = true
	}
	return nil
}

func atomicDeliveries(_ *observation, w *watcher) error {
	var last int64
	for _, delivery := range w.deliveries {
		if len(delivery.events) == 0 {
			continue
		}
		if delivery.events[0].Kv.ModRevision == last {
			return fmt.Errorf("got revision %d in two responses", last)
		}
		last = delivery.events[len(delivery.events)-1].Kv.ModRevision
	}
	return nil
}

func reliable(o *observation, w *watcher) error {
	if w.revision.Load() < o.last.revision {
		return fmt.Errorf("stays at revision %d of %d; last fault: %v", w.revision.Load(), o.last.revision, w.lastFault)
	}
	expected := slices.DeleteFunc(o.history(), func(event *mvccpb.Event) bool { return !w.keys.contains(event.Kv.Key) })
	got := w.eventsUpTo(o.last.revision)
	for i := range min(len(expected), len(got)) {
		if !proto.Equal(expected[i], got[i]) {
			return fmt.Errorf("got %v instead of %v", got[i], expected[i])
		}
	}
	if len(got) != len(expected) {
		return fmt.Errorf("got %d events instead of %d", len(got), len(expected))
	}
	return nil
}

// resumable only makes sure that watches were resumed: a gap is not reliable, and a repetition not unique.
func resumable(o *observation) error {
	if o.resumptions() == 0 {
		return errors.New("no watch was resumed")
	}
	return nil
}

func bookmarkable(_ *observation, w *watcher) error {
	var progress int64
	for _, delivery := range w.deliveries {
		progress = max(progress, delivery.progress)
		if len(delivery.events) > 0 && delivery.events[0].Kv.ModRevision <= progress {
			return fmt.Errorf("got %v after progress to %d", delivery.events[0], progress)
		}
	}
	return nil
}

// entries is the keys that exist.
type entries map[string]*mvccpb.KeyValue

func (e entries) apply(event *mvccpb.Event) {
	if event.Type == mvccpb.DELETE {
		delete(e, string(event.Kv.Key))
	} else {
		e[string(event.Kv.Key)] = event.Kv
	}
}

func previous(o *observation) error {
	existing := entries{}
	for _, event := range o.history() {
		before := existing[string(event.Kv.Key)]
		if !proto.Equal(before, event.PrevKv) || before == nil && event.Type == mvccpb.DELETE {
			return fmt.Errorf("%v replaces %v", event, before)
		}
		existing.apply(event)
	}
	return nil
}

func created(o *observation) error {
	existing := entries{}
	for _, event := range o.history() {
		before := existing[string(event.Kv.Key)]
		creation := cmp.Or(before.GetCreateRevision(), event.Kv.ModRevision)
		if event.Type == mvccpb.PUT && (event.Kv.Version != before.GetVersion()+1 || event.Kv.CreateRevision != creation) {
			return fmt.Errorf("%v follows %v", event.Kv, before)
		}
		existing.apply(event)
	}
	return nil
}

func acknowledgedWrites(o *observation) error {
	changes := map[int64][]string{}
	for _, event := range o.history() {
		change := fmt.Sprintf("put %s %s", event.Kv.Key, event.Kv.Value)
		if event.Type == mvccpb.DELETE {
			change = fmt.Sprintf("delete %s %s", event.Kv.Key, event.PrevKv.GetValue())
		}
		changes[event.Kv.ModRevision] = append(changes[event.Kv.ModRevision], change)
	}
	for _, writer := range o.writers {
		for _, commit := range writer.commits {
			var expected []string
			for key, value := range commit.puts {
				expected = append(expected, fmt.Sprintf("put %s %s", key, value))
			}
			for _, entry := range commit.deleted {
				expected = append(expected, fmt.Sprintf("delete %s %s", entry.Key, entry.Value))
			}
			slices.Sort(expected)
			if got := slices.Sorted(slices.Values(changes[commit.revision])); !slices.Equal(got, expected) {
				return fmt.Errorf("revision %d has %d changes, %.500s, instead of %d, %.500s",
					commit.revision, len(got), fmt.Sprint(got), len(expected), fmt.Sprint(expected))
			}
		}
	}
	return nil
}

func leasesEndAtOnce(o *observation) error {
	ends := map[int64]int64{}
	for _, event := range o.history() {
		if lease := event.PrevKv.GetLease(); lease != 0 {
			if end, ended := ends[lease]; ended && end != event.Kv.ModRevision {
				return fmt.Errorf("lease %x ends at %d and at %d", lease, end, event.Kv.ModRevision)
			}
			ends[lease] = event.Kv.ModRevision
		}
	}
	if len(ends) == 0 {
		return errors.New("no lease has ended")
	}
	return nil
}

func statesFollow(o *observation) error {
	var states []state
	for _, writer := range o.writers {
		states = append(states, writer.states...)
	}
	slices.SortFunc(states, func(a, b state) int { return cmp.Compare(a.revision, b.revision) })
	existing, events := entries{}, o.history()
	for _, state := range states {
		for ; len(events) > 0 && events[0].Kv.ModRevision <= state.revision; events = events[1:] {
			existing.apply(events[0])
		}
		if len(state.entries) != len(existing) {
			return fmt.Errorf("revision %d has %d keys instead of %d", state.revision, len(state.entries), len(existing))
		}
		for _, entry := range state.entries {
			if expected := existing[string(entry.Key)]; !proto.Equal(entry, expected) {
				return fmt.Errorf("revision %d has %v instead of %v", state.revision, entry, expected)
			}
		}
	}
	return nil
}

func largeDeletion(o *observation) error {
	for _, writer := range o.writers {
		if slices.ContainsFunc(writer.commits, func(c commit) bool { return len(c.deleted) > 256 }) {
			return nil
		}
	}
	return errors.New("none was acknowledged")
}
