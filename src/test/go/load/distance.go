package main

import (
	"context"
	"fmt"
	"math/rand/v2"
	"sync"
	"time"

	"go.etcd.io/etcd/client/v3/concurrency"
)

// A probe is one kind of call at one server.
type probe struct {
	kind *tally
	call func(context.Context) error
}

// prepareDistance times puts, gets, uncontended locks and keep-alives at each connection's member, and how long its
// watcher waits for a put at the first member. The calls share --rate, or without it run one at a time.
func (l *load) prepareDistance(background context.Context) (window func() error, err error) {
	running, stop := context.WithCancel(background)
	begin, kinds := time.Now(), timings{}
	var probes []probe
	var all sync.WaitGroup
	for i, conn := range l.conns {
		session, err := concurrency.NewSession(conn)
		if err != nil {
			stop()
			return nil, err
		}
		add := func(name string) *tally { return kinds.add(fmt.Sprint(name, i)) }
		watch, events, acquired := conn.Watch(running, l.keyAt(0)), add("event"), add("lock")
		all.Go(func() { timeEvents(running, watch, begin, events) })
		probes = append(probes,
			probe{add("put"), func(ctx context.Context) error {
				_, err := conn.Put(ctx, l.keyAt(i), l.stampedValue(begin))
				return err
			}},
			probe{add("get"), func(ctx context.Context) error {
				_, err := conn.Get(ctx, l.keyAt(i))
				return err
			}},
			probe{add("lock-and-unlock"), func(ctx context.Context) error {
				return lockAndUnlock(ctx, concurrency.NewMutex(session, fmt.Sprint("lock/", rand.Uint64())), acquired)
			}},
			probe{add("keep-alive"), func(ctx context.Context) error {
				_, err := conn.KeepAliveOnce(ctx, session.Lease())
				return err
			}})
	}
	if l.rate == 0 {
		all.Go(func() { l.takeTurns(running, probes) })
	} else {
		// Each unlock is one more call.
		rate := l.rate / float64(len(probes)+len(l.conns))
		for _, p := range probes {
			all.Go(func() { l.arrive(running, rate, p.kind, p.call) })
		}
	}
	return l.timeWindow(kinds, stop, &all), nil
}

func lockAndUnlock(ctx context.Context, lock *concurrency.Mutex, acquired *tally) error {
	begin := time.Now()
	if err := lock.Lock(ctx); err != nil {
		return err
	}
	acquired.succeeded(time.Since(begin))
	return lock.Unlock(ctx)
}

// takeTurns pauses after each call for about as long as the call took, so that all members have finished with it.
// The pause is random, so that the calls do not fall into step with the heartbeats.
func (l *load) takeTurns(running context.Context, probes []probe) {
	for turn := 0; running.Err() == nil; turn++ {
		p, begin := probes[turn%len(probes)], time.Now()
		l.timeCall(p.kind, p.call)
		took := time.Since(begin)
		time.Sleep(took/2 + rand.N(took))
	}
}

// prepareConfigMaps times an API server's creates and gets, which share --rate. Each makes one call to the store.
func (l *load) prepareConfigMaps(background context.Context) (window func() error, err error) {
	const namespace = "/api/v1/namespaces/default"
	running, stop := context.WithCancel(background)
	api, kinds := l.webs[0], timings{}
	var all sync.WaitGroup
	for _, p := range []probe{
		{kinds.add("create"), func(ctx context.Context) error {
			body := fmt.Appendf(nil, `{"metadata":{"name":"bench-%x"}}`, rand.Uint64())
			_, err := api.call(ctx, "POST", namespace+"/configmaps", protobuf, body)
			return err
		}},
		{kinds.add("get"), func(ctx context.Context) error {
			_, err := api.call(ctx, "GET", namespace, protobuf, nil)
			return err
		}},
	} {
		all.Go(func() { l.arrive(running, l.rate/2, p.kind, p.call) })
	}
	return l.timeWindow(kinds, stop, &all), nil
}
