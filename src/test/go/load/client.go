package main

import (
	"context"
	cryptorand "crypto/rand"
	"errors"
	"fmt"
	"math/rand/v2"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// An operation is one step of a client on one key. It returns the revision of the answer.
type operation func(c *client, ctx context.Context, key string) (int64, error)

const workloadNames = "put, range, srange (serializable), txn (compare and put) or watch (put, then await the events)"

var workloads = map[string]operation{
	"put":    (*client).put,
	"range":  (*client).linearizableRange,
	"srange": (*client).serializableRange,
	"txn":    (*client).compareAndPut,
	"watch":  (*client).putAndAwaitEvents,
}

// A letter of the prefix and ten digits.
const keySizeMin = 11

// key returns the same keys as `akkad bench` uses, so either program can read what the other has put.
func key(size, number int) string {
	prefix := keyPrefix(size)
	return fmt.Sprintf("%s%0*d", prefix, size-len(prefix), number)
}

// keyPrefix is as much of "bench/" as leaves room for 18 digits.
func keyPrefix(size int) string {
	const prefix = "bench/"
	return prefix[:max(1, min(len(prefix), size-18))]
}

// A client has one call in flight. It belongs to one goroutine.
type client struct {
	*load
	conn   *clientv3.Client
	random *rand.ChaCha8
	value  []byte
}

func (l *load) newClient(number int) *client {
	var seed [32]byte
	cryptorand.Read(seed[:])
	return &client{l, l.conns[number%len(l.conns)], rand.NewChaCha8(seed), make([]byte, l.valueSize)}
}

// step runs the workload's operation on a random key, and counts the outcome.
func (c *client) step() {
	start := time.Now()
	revision, err := c.call(context.Background(), workloads[c.workload], rand.IntN(c.keys))
	if err != nil {
		c.tally.failed(err)
		return
	}
	c.revision.Store(revision)
	if c.workload != "watch" { // there the watchers count events
		c.tally.succeeded(time.Since(start))
	}
}

func (c *client) call(parent context.Context, op operation, number int) (int64, error) {
	ctx, cancel := context.WithTimeout(parent, c.timeout)
	defer cancel()
	return op(c, ctx, key(c.keySize, number))
}

// newValue is random throughout, so that no store gains by compression.
func (c *client) newValue() []byte {
	c.random.Read(c.value)
	return c.value
}

func (c *client) put(ctx context.Context, key string) (int64, error) {
	return c.putValue(ctx, key, c.newValue())
}

func (c *client) putValue(ctx context.Context, key string, value []byte) (int64, error) {
	answer, err := c.conn.Put(ctx, key, string(value))
	if err != nil {
		return 0, err
	}
	return answer.Header.Revision, nil
}

func (c *client) linearizableRange(ctx context.Context, key string) (int64, error) {
	return c.get(ctx, key)
}

func (c *client) serializableRange(ctx context.Context, key string) (int64, error) {
	return c.get(ctx, key, clientv3.WithSerializable())
}

func (c *client) get(ctx context.Context, key string, options ...clientv3.OpOption) (int64, error) {
	answer, err := c.conn.Get(ctx, key, options...)
	if err != nil {
		return 0, err
	}
	if len(answer.Kvs) == 0 {
		return 0, fmt.Errorf("the key %s is missing: use --fill", key)
	}
	return answer.Header.Revision, nil
}

// compareAndPut has a comparison that always holds, so that every transaction writes.
func (c *client) compareAndPut(ctx context.Context, key string) (int64, error) {
	answer, err := c.conn.Txn(ctx).
		If(clientv3.Compare(clientv3.Version(key), ">", -1)).
		Then(clientv3.OpPut(key, string(c.newValue()))).
		Commit()
	if err != nil {
		return 0, err
	}
	if !answer.Succeeded {
		return 0, errors.New("a comparison that always holds has failed")
	}
	return answer.Header.Revision, nil
}
