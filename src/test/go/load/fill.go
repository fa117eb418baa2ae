package main

import (
	"context"
	"fmt"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

const (
	// A fill that only prepares a measurement does not depend on --clients.
	fillClients = 100
	// One time-out must not waste a fill of many minutes. Every failed attempt still counts as an error.
	fillAttempts = 3
	fillPause    = time.Second
)

// putEveryKey stops when a batch has used up its attempts.
func (l *load) putEveryKey() error {
	batches := (l.keys + l.batch - 1) / l.batch
	clients := fillClients
	if l.workload == "fill" && l.batch == 1 {
		clients = max(clients, l.clients)
	}
	return inParallel(context.Background(), clients, batches, func(ctx context.Context, number int) error {
		from := number * l.batch
		if err := l.newClient(number).fillBatch(ctx, from, min(from+l.batch, l.keys)); err != nil {
			return fmt.Errorf("filling the key space failed: %w", err)
		}
		return nil
	})
}

func (c *client) fillBatch(ctx context.Context, from, to int) error {
	for attempt := 1; ; attempt++ {
		start := time.Now()
		err := c.putKeys(ctx, from, to)
		if err == nil {
			c.tally.succeeded(time.Since(start))
			return nil
		}
		c.tally.failed(err)
		if attempt == fillAttempts || ctx.Err() != nil {
			return err
		}
		time.Sleep(fillPause)
	}
}

func (c *client) putKeys(parent context.Context, from, to int) error {
	ctx, cancel := context.WithTimeout(parent, c.timeout)
	defer cancel()
	if to-from == 1 {
		_, err := c.put(ctx, c.keyAt(from))
		return err
	}
	puts := make([]clientv3.Op, 0, to-from)
	for index := from; index < to; index++ {
		puts = append(puts, clientv3.OpPut(c.keyAt(index), c.newValue()))
	}
	_, err := c.conn.Txn(ctx).Then(puts...).Commit()
	return err
}
