package main

import (
	"fmt"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
)

// verdict is the result of a scenario. README.md defines each.
type verdict string

const (
	same             verdict = "same"
	exempt           verdict = "exempt"
	tie              verdict = "tie"
	kubernetesVaries verdict = "Kubernetes varies"
	variesWithPauses verdict = "Kubernetes varies with pauses"
	different        verdict = "DIFFERENT"
)

// budgets are the percentages of the scenarios of all grammars that may have a verdict. A change that makes a known
// difference common is a fault too.
var budgets = map[verdict]float64{same: 100, exempt: 2, tie: 4, kubernetesVaries: 4, variesWithPauses: 0.25, different: 0}

// allowance is added to each budget that is not zero, so that chance does not fail a short run.
const allowance = 3

// Kubernetes gets replayRounds times replaysAtOnce chances to have Binnacle's result. It gets more with pauses, which few
// scenarios need.
const replayRounds, replaysAtOnce, replaysWithPausesAtOnce = 5, 4, 12

// judge returns the verdict for a run. If nothing explains a difference, Kubernetes must reproduce Binnacle's result in
// a replay. Binnacle gets no second run, so a race in Binnacle fails the test the first time it shows.
func judge(first outcome, replay, replayWithPauses func() outcome) verdict {
	switch {
	case len(first.differences) == 0 && len(first.exempted) == 0:
		return same
	case len(first.differences) == 0:
		return exempt
	case len(first.unexplained()) == 0:
		return tie
	case first.differences[0].subject == endlessWrites:
		return different
	case reproduces(first, replay, replaysAtOnce):
		return kubernetesVaries
	case reproduces(first, replayWithPauses, replaysWithPausesAtOnce):
		return variesWithPauses
	default:
		return different
	}
}

func reproduces(first outcome, replay func() outcome, parallel int) bool {
	var isReproduced atomic.Bool
	for range replayRounds {
		var replays sync.WaitGroup
		for range parallel {
			replays.Go(func() {
				if again := replay(); len(again.history) == len(first.history) && len(again.unexplained()) == 0 {
					isReproduced.Store(true)
				}
			})
		}
		if replays.Wait(); isReproduced.Load() {
			return true
		}
	}
	return false
}

// overBudget returns a message for each verdict that too many scenarios have. A run of only some grammars may have all
// cases of a verdict that the others never cause, so its budgets are multiplied by a factor.
func overBudget(counts map[verdict]int, factor float64) []string {
	total := 0
	for _, count := range counts {
		total += count
	}
	var messages []string
	for _, v := range slices.Sorted(maps.Keys(counts)) {
		limit := 0
		if budgets[v] > 0 {
			limit = int(float64(total)*budgets[v]*factor/100) + allowance
		}
		if counts[v] > limit {
			messages = append(messages, fmt.Sprintf("%d of %d scenarios are %q, but the budget is %d", counts[v], total, v, limit))
		}
	}
	return messages
}
