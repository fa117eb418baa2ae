package main

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// The first bytes of a value, which are random, identify its put to the watchers.
const stampSize = 8

// A delivery is a put whose event has not reached every watcher yet.
type delivery struct {
	start    time.Time
	missing  atomic.Int64
	complete chan struct{}
}

// deliveries holds at most one delivery for each client.
type deliveries struct {
	byStamp sync.Map
}

func (d *deliveries) expect(value []byte, watchers int) (awaited *delivery, forget func()) {
	stamp := binary.BigEndian.Uint64(value)
	awaited = &delivery{start: time.Now(), complete: make(chan struct{})}
	awaited.missing.Store(int64(watchers))
	d.byStamp.Store(stamp, awaited)
	return awaited, func() { d.byStamp.Delete(stamp) }
}

// arrived counts one watcher's event. Nobody awaits that of another program, or of a put that was counted as failed.
func (d *deliveries) arrived(value []byte, t *tally) {
	if len(value) < stampSize {
		return
	}
	found, ok := d.byStamp.Load(binary.BigEndian.Uint64(value))
	if !ok {
		return
	}
	awaited := found.(*delivery)
	t.succeeded(time.Since(awaited.start))
	if awaited.missing.Add(-1) == 0 {
		close(awaited.complete)
	}
}

func (c *client) putAndAwaitEvents(ctx context.Context, key string) (int64, error) {
	value := []byte(c.newValue())
	binary.BigEndian.PutUint64(value, rand.Uint64())
	awaited, forget := c.deliveries.expect(value, c.watchers)
	defer forget()
	revision, err := c.putValue(ctx, key, string(value))
	if err != nil {
		return 0, err
	}
	select {
	case <-awaited.complete:
		return revision, nil
	case <-ctx.Done():
		return 0, fmt.Errorf("%d watchers lack the event of revision %d: %w", awaited.missing.Load(), revision, ctx.Err())
	}
}

// startWatchers returns when the server has confirmed them all. Those of one connection share a stream.
func (l *load) startWatchers(background context.Context) error {
	for i := range l.watchers {
		ctx, cancel := context.WithCancel(background)
		deadline := time.AfterFunc(l.timeout, cancel)
		answers := l.conns[i%len(l.conns)].
			Watch(ctx, keyPrefix(l.keySize), clientv3.WithPrefix(), clientv3.WithCreatedNotify())
		created, ok := <-answers
		if !deadline.Stop() || !ok {
			return errors.New("a watch was not confirmed")
		}
		if err := created.Err(); err != nil {
			return fmt.Errorf("a watch was refused: %w", err)
		}
		go func() {
			if err := l.receive(answers); background.Err() == nil {
				l.tally.failed(err)
			}
		}()
	}
	return nil
}

// receive counts a watcher's events, and returns why there are no more.
func (l *load) receive(answers clientv3.WatchChan) error {
	var last int64
	for answer := range answers {
		if err := answer.Err(); err != nil {
			return fmt.Errorf("a watch ended: %w", err)
		}
		for _, event := range answer.Events {
			// A repeated event would stand in for the one that another watcher lacks.
			if event.Kv.ModRevision <= last {
				l.tally.failed(fmt.Errorf("a watcher got revision %d after %d", event.Kv.ModRevision, last))
				continue
			}
			last = event.Kv.ModRevision
			l.deliveries.arrived(event.Kv.Value, &l.tally)
		}
	}
	return errors.New("a watch ended")
}
