package main

import (
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
)

// tick is the unit in which Linux reports processor time.
const tick = 10 * time.Millisecond

type result struct {
	operations int
	elapsed    time.Duration
	processor  time.Duration
	durations  []time.Duration
}

func (r result) String() string {
	slices.Sort(r.durations)
	millis := func(percent int) float64 { return r.durations[len(r.durations)*percent/100].Seconds() * 1e3 }
	operations := float64(r.operations)
	return fmt.Sprintf("%.1f %.3f %.3f %.2f",
		operations/r.elapsed.Seconds(), millis(50), millis(99), r.processor.Seconds()*1e6/operations)
}

// measure has each client repeat the operation until the time is over. An operation that fails ends the measurement.
func measure(clients int, operation func(client int) error) (result, error) {
	before, err := processorTime()
	if err != nil {
		return result{}, err
	}
	durations := make([][]time.Duration, clients)
	failures := make([]error, clients)
	start := time.Now()
	var running sync.WaitGroup
	for client := range clients {
		running.Go(func() {
			for began := time.Now(); failures[client] == nil && began.Sub(start) < *duration; began = time.Now() {
				failures[client] = operation(client)
				durations[client] = append(durations[client], time.Since(began))
			}
		})
	}
	running.Wait()
	elapsed := time.Since(start)
	for _, failure := range failures {
		if failure != nil {
			return result{}, failure
		}
	}
	after, err := processorTime()
	all := slices.Concat(durations...)
	return result{len(all), elapsed, after - before, all}, err
}

// processorTime is what the servers have used together, in user and in kernel mode.
func processorTime() (time.Duration, error) {
	var sum time.Duration
	for _, pid := range strings.FieldsFunc(*pids, func(r rune) bool { return r == ',' }) {
		stat, err := os.ReadFile("/proc/" + pid + "/stat")
		if err != nil {
			return 0, err
		}
		// The command, in parentheses, may contain spaces; utime and stime are the 12th and 13th field after it.
		fields := strings.Fields(string(stat[strings.LastIndexByte(string(stat), ')')+1:]))
		for _, field := range fields[11:13] {
			ticks, err := strconv.Atoi(field)
			if err != nil {
				return 0, err
			}
			sum += time.Duration(ticks) * tick
		}
	}
	return sum, nil
}
