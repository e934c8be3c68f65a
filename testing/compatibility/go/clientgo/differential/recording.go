package main

import "time"

// recording plays the results of an earlier run of Binnacle, one for each action.
type recording struct {
	remaining []result
	current   result
	playedAt  time.Time
}

// plan offers all remaining results, because Kubernetes decides how many actions a step has.
func (r *recording) plan(step) []action {
	actions := make([]action, len(r.remaining))
	for i := range actions {
		actions[i] = func() int {
			r.current, r.remaining, r.playedAt = r.remaining[0], r.remaining[1:], time.Now()
			return r.current.status
		}
	}
	return actions
}

func (r *recording) snapshot() snapshot {
	return r.current.state
}

// changedAt delays the comparison with the last result. Otherwise a controller that has not acted yet would agree with
// one that never acts.
func (r *recording) changedAt() time.Time {
	if len(r.remaining) == 0 {
		return r.playedAt.Add(patience)
	}
	return r.playedAt
}

func (r *recording) caughtUpTo() time.Time {
	return time.Now()
}

func (r *recording) resync() bool {
	return false
}
