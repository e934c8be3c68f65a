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
	"sync"
)

var (
	subjectFile   = flag.String("subject", "", "kubeconfig of the cluster with Binnacle's controllers")
	referenceFile = flag.String("reference", "", "kubeconfig of the cluster with Kubernetes' controllers")
	firstSeed     = flag.Uint64("seed", 1, "seed of the first scenario; the next ones count up from it")
	count         = flag.Uint64("count", 100, "number of seeds")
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
		exemptions = append(exemptions, must(regexp.Compile(*ignore)))
	}
	clusters := &pair{subject: connect(*subjectFile), reference: connect(*referenceFile)}
	results := &report{verdicts: map[verdict]int{}, shown: map[string]bool{}}
	if *replay != "" {
		results.add(clusters, *replay, readScenario(*replay))
	} else {
		runRandom(clusters, results)
	}
	for _, v := range slices.Sorted(maps.Keys(results.verdicts)) {
		fmt.Printf("%s: %d\n", v, results.verdicts[v])
	}
	fmt.Printf("comparisons: %d\n", clusters.comparisons.Load())
	if results.verdicts[different] > 0 {
		os.Exit(1)
	}
}

func runRandom(clusters *pair, results *report) {
	grammars := loadGrammars(regexp.MustCompile("^(" + *only + ")$"))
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
	for i := range *count {
		seeds <- *firstSeed + i
	}
	close(seeds)
	workers.Wait()
}

// report prints each verdict as soon as it is known.
type report struct {
	lock     sync.Mutex
	verdicts map[verdict]int
	shown    map[string]bool
}

func (r *report) add(clusters *pair, name string, s scenario) {
	v, first := clusters.judge(s)
	text := fmt.Sprintf("%s: %s\n", v, name)
	if v != same {
		text += first.describe()
	}
	if v == different && *shrinking && r.isNew(first.signature()) {
		text += clusters.shrink(s.upTo(first.step), first.signature()).format()
	} else if v != same {
		text += s.upTo(first.step).format()
	}
	r.lock.Lock()
	defer r.lock.Unlock()
	r.verdicts[v]++
	fmt.Print(text)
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
