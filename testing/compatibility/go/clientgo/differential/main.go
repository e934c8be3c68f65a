// Command differential runs random scenarios on two clusters in lockstep and reports where their controllers and
// schedulers differ. README.md describes the scenarios and the verdicts.
package main

import (
	"flag"
	"fmt"
	"log"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"
)

var (
	subjectFile   = flag.String("subject", "", "kubeconfig of the cluster with Binnacle's controllers")
	referenceFile = flag.String("reference", "", "kubeconfig of the cluster with Kubernetes' controllers")
	pausableFile  = flag.String("pausable", "", "kubeconfig of the cluster with a process for each of Kubernetes' controllers")
	processIDs    = flag.String("processes", "", "IDs of those processes, separated by commas")
	firstSeed     = flag.Uint64("seed", 1, "seed of the first scenario; the next ones count up from it")
	count         = flag.Uint64("count", 100, "number of seeds")
	duration      = flag.Duration("duration", 24*time.Hour, "time after which no more scenarios start and shrinking stops")
	only          = flag.String("only", ".*", "regular expression for the grammars to use")
	parallel      = flag.Int("parallel", 48, "scenarios that run at the same time")
	shrinking     = flag.Bool("shrink", true, "shrink the first scenario that shows each difference")
	ignore        = flag.String("ignore", "", "regular expression for differences to look past")
	replay        = flag.String("replay", "", "run the scenario in this file instead of random ones")
)

func main() {
	flag.Parse()
	log.SetFlags(0)
	if *ignore != "" {
		ignored := must(regexp.Compile(*ignore))
		exemptions = append(exemptions, func(_ outcome, d difference) bool { return ignored.MatchString(d.String()) })
	}
	clusters := newTestbed(connect(*subjectFile), connect(*referenceFile), connectPausable(*pausableFile, *processIDs))
	results := &report{deadline: time.Now().Add(*duration), verdicts: map[verdict]int{}, shown: map[string]bool{}}
	grammars := loadGrammars(regexp.MustCompile("^(" + *only + ")$"))
	if *replay != "" {
		results.add(clusters, *replay, parseScenario(must(os.ReadFile(*replay))))
	} else {
		var cases sync.WaitGroup
		for name, s := range loadCases(grammars) {
			cases.Go(func() { results.add(clusters, name, s) })
		}
		runRandom(clusters, grammars, results)
		cases.Wait()
	}
	clusters.close()
	for _, v := range slices.Sorted(maps.Keys(results.verdicts)) {
		fmt.Printf("%s: %d\n", v, results.verdicts[v])
	}
	fmt.Printf("comparisons: %d\n", clusters.comparisons.Load())
	factor := float64(len(loadGrammars(regexp.MustCompile("")))) / float64(len(grammars))
	if messages := overBudget(results.verdicts, factor); len(messages) > 0 {
		log.Print(strings.Join(messages, "\n"))
		os.Exit(1)
	}
}

func runRandom(clusters *testbed, grammars []grammar, results *report) {
	seeds := make(chan uint64)
	var workers sync.WaitGroup
	for range *parallel {
		workers.Go(func() {
			for seed := range seeds {
				g := grammars[seed%uint64(len(grammars))]
				results.add(clusters, fmt.Sprintf("%s %d", g.name, seed), g.generate(seed, clusters.reference.isValid))
			}
		})
	}
	for i := uint64(0); i < *count && time.Now().Before(results.deadline); i++ {
		seeds <- *firstSeed + i
	}
	close(seeds)
	workers.Wait()
}

// report prints each verdict as soon as it is known.
type report struct {
	deadline time.Time
	lock     sync.Mutex
	verdicts map[verdict]int
	shown    map[string]bool
}

func (r *report) add(clusters *testbed, name string, s scenario) {
	first := clusters.run(s)
	v := judge(first,
		func() outcome { return clusters.replay(s, first) },
		func() outcome { return clusters.replayWithPauses(s, first) })
	text := fmt.Sprintf("%s: %s\n", v, name)
	switch v {
	case same:
	case exempt:
		for _, d := range first.exempted {
			text += fmt.Sprintf("  %s\n", d)
		}
	default:
		text += first.describe()
		s = s.upTo(first.step)
		text += s.format()
	}
	r.record(v, text)
	if v == different {
		r.investigate(clusters, name, s, first.signature())
	}
}

func (r *report) record(v verdict, text string) {
	r.lock.Lock()
	defer r.lock.Unlock()
	r.verdicts[v]++
	fmt.Print(text)
}

// investigate can take many minutes, so it comes after the verdict, which a stopped run would otherwise lose.
func (r *report) investigate(clusters *testbed, name string, s scenario, signature string) {
	if clusters.run(s).signature() != signature {
		fmt.Printf("second run of %s: another result, so look for a race\n", name)
	} else if *shrinking && time.Now().Before(r.deadline) && r.isNew(signature) {
		shows := func(trial scenario) bool { return clusters.run(trial).signature() == signature }
		fmt.Printf("shrunk %s:\n%s", name, shrink(s, shows, r.deadline).format())
	}
}

func (r *report) isNew(signature string) bool {
	r.lock.Lock()
	defer r.lock.Unlock()
	seen := r.shown[signature]
	r.shown[signature] = true
	return !seen
}

// must stops the program: without a working cluster or input, no verdict means anything.
func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		log.Print(err)
		os.Exit(2)
	}
}
