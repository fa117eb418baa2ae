package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"strconv"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// timings are the latencies of several kinds of call, by name.
type timings map[string]*tally

func (t timings) add(name string) *tally {
	t[name] = &tally{}
	return t[name]
}

func (t timings) open() {
	for _, kind := range t {
		kind.open()
	}
}

func (t timings) reportTo(figures map[string]float64) {
	for name, kind := range t {
		r := kind.report()
		figures[name+"_p50"], figures[name+"_p99"], figures[name+"_failed"] = r.P50, r.P99, float64(r.Errors)
	}
}

// arrive starts calls at random moments, whether or not the earlier ones have ended. So a pause is charged to every
// call that it delays, and the calls do not fall into step with the syncs.
func (l *load) arrive(running context.Context, rate float64, kind *tally, call func(context.Context) error) {
	var calls sync.WaitGroup
	for due := time.Now(); running.Err() == nil; time.Sleep(time.Until(due)) {
		due = due.Add(time.Duration(rand.ExpFloat64() / rate * float64(time.Second)))
		calls.Go(func() { l.timeCall(kind, call) })
	}
	calls.Wait()
}

func (l *load) timeCall(kind *tally, call func(context.Context) error) {
	ctx, cancel := context.WithTimeout(context.Background(), l.timeout)
	defer cancel()
	begin := time.Now()
	if err := call(ctx); err != nil {
		kind.failed(err)
	} else {
		kind.succeeded(time.Since(begin))
	}
}

// prepareMembers times puts, gets and watch events at each connection's member, all at the same time.
// The connections share --rate puts a second, and half as many gets. An event's time begins with its put.
func (l *load) prepareMembers(background context.Context) (window func() error, err error) {
	running, stop := context.WithCancel(background)
	begin, kinds, rate := time.Now(), timings{}, l.rate/float64(len(l.conns))
	var all sync.WaitGroup
	for i, conn := range l.conns {
		puts, gets, events := kinds.add(fmt.Sprint("put", i)), kinds.add(fmt.Sprint("get", i)), kinds.add(fmt.Sprint("event", i))
		watch := conn.Watch(running, l.prefix(), clientv3.WithPrefix())
		all.Go(func() { timeEvents(running, watch, begin, events) })
		all.Go(func() {
			l.arrive(running, rate, puts, func(ctx context.Context) error {
				_, err := conn.Put(ctx, l.keyAt(rand.IntN(l.keys)), l.stampedValue(begin))
				return err
			})
		})
		all.Go(func() {
			l.arrive(running, rate/2, gets, func(ctx context.Context) error {
				_, err := conn.Get(ctx, l.keyAt(0))
				return err
			})
		})
	}
	return l.timeWindow(kinds, stop, &all), nil
}

// timeWindow waits for the warm-up of calls that are running, and returns the window that measures and ends them.
func (l *load) timeWindow(kinds timings, stop func(), all *sync.WaitGroup) func() error {
	time.Sleep(l.warmup)
	return func() error {
		kinds.open()
		time.Sleep(l.duration)
		stop()
		all.Wait()
		kinds.reportTo(l.figures)
		for name, kind := range kinds {
			if err := kind.report().verdict(); err != nil {
				return fmt.Errorf("%s: %w", name, err)
			}
		}
		return nil
	}
}

// stampedValue begins with the time of its put, for timeEvents.
func (l *load) stampedValue(begin time.Time) string {
	return fmt.Sprintf("%016x%s", int64(time.Since(begin)), l.newValue())
}

func timeEvents(running context.Context, watch clientv3.WatchChan, begin time.Time, events *tally) {
	for answer := range watch {
		for _, event := range answer.Events {
			if sent, err := strconv.ParseInt(fmt.Sprintf("%.16s", event.Kv.Value), 16, 64); err == nil {
				events.succeeded(time.Since(begin) - time.Duration(sent))
			}
		}
	}
	if running.Err() == nil {
		events.failed(errors.New("the watch has ended"))
	}
}
