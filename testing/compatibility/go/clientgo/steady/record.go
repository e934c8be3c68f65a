package main

import (
	"fmt"
	"sync"
	"time"
)

const settleWithin = 20 * time.Second

// record has the outcomes of all writes, by the step in which they ended.
type record struct {
	rate  int
	lock  sync.Mutex
	count int
	steps []*step
}

type step struct {
	name         string
	begun, ended time.Time
	written      []change
	failures     []error
	slowest      time.Duration
}

func newRecord(rate int) *record {
	return &record{rate: rate, steps: []*step{{name: "begin", begun: time.Now()}}}
}

func (r *record) current() *step { return r.steps[len(r.steps)-1] }

func (r *record) begin(name string) {
	r.lock.Lock()
	defer r.lock.Unlock()
	r.current().ended = time.Now()
	r.steps = append(r.steps, &step{name: name, begun: time.Now()})
}

func (r *record) end() {
	r.lock.Lock()
	defer r.lock.Unlock()
	r.current().ended = time.Now()
}

// settle waits until less than a quarter of a second's writes are overdue, for a whole second.
func (r *record) settle() {
	begun := time.Now()
	for calmSince := begun; time.Since(calmSince) < time.Second && time.Since(begun) < settleWithin; {
		time.Sleep(20 * time.Millisecond)
		if r.overdue() > r.rate/4 {
			calmSince = time.Now()
		}
	}
}

func (r *record) overdue() int {
	r.lock.Lock()
	defer r.lock.Unlock()
	return int(time.Since(r.steps[0].begun).Seconds()*float64(r.rate)) - r.count
}

func (r *record) add(write change, took time.Duration, err error) {
	r.lock.Lock()
	defer r.lock.Unlock()
	r.count++
	step := r.current()
	step.slowest = max(step.slowest, took)
	if err != nil {
		step.failures = append(step.failures, err)
	} else {
		step.written = append(step.written, write)
	}
}

// print counts an event as missed for each follower that has not seen it.
func (r *record) print(followers []*follower) {
	r.lock.Lock()
	defer r.lock.Unlock()
	for _, step := range r.steps {
		missed := 0
		for _, write := range step.written {
			for _, follower := range followers {
				if !follower.hasSeen(write) {
					missed++
				}
			}
		}
		fmt.Printf("STEP seconds=%.1f written=%d failed=%d missed=%d slowest=%.2f %s\n", step.ended.Sub(step.begun).Seconds(),
			len(step.written), len(step.failures), missed, step.slowest.Seconds(), step.name)
		for _, failure := range step.failures {
			fmt.Println("FAILED", failure)
		}
	}
}
