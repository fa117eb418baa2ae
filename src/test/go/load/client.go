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

const workloadNames = "put, range, srange (serializable), list (all keys), mixed (put or range), txn (compare and put), " +
	"watch (put, then await the events), fill (put every key once), gateway (put as JSON over HTTP), " +
	"count (all keys, once), first (the first --keys keys, once), hashkv, snapshot, defragment (each once), " +
	"grant (a lease), streams (open --total watch streams), members (puts, gets and events at each connection, at --rate), " +
	"distance (puts, gets, locks, keep-alives and events at each connection, at --rate or one at a time), " +
	"features (each feature through each interface, on a spare member), " +
	"config-maps (creates and gets at an API server, at --rate), " +
	"crowd (--clients return to the first endpoint, which the caller restarts), " +
	"fan-out (--total puts to --watchers of all keys) or kubernetes (pods and secrets, at an API server)"

var workloads = map[string]operation{
	"put":     (*client).put,
	"range":   (*client).linearizableRange,
	"srange":  (*client).serializableRange,
	"list":    (*client).list,
	"mixed":   (*client).putOrRange,
	"txn":     (*client).compareAndPut,
	"watch":   (*client).putAndAwaitEvents,
	"grant":   (*client).grant,
	"gateway": (*client).putThroughGateway,
}

// Scripts are the workloads that are no loop of one operation. Each prepares itself, and returns what is measured.
var scripts = map[string]func(*load, context.Context) (window func() error, err error){
	"fill":        func(l *load, _ context.Context) (func() error, error) { return l.putEveryKey, nil },
	"fan-out":     (*load).prepareFanOut,
	"kubernetes":  (*load).prepareKubernetes,
	"members":     (*load).prepareMembers,
	"distance":    (*load).prepareDistance,
	"config-maps": (*load).prepareConfigMaps,
	"crowd":       (*load).prepareCrowd,
	"bystander":   once((*load).standBy),
	"features":    once((*load).timeFeatures),
	"streams":     once((*load).openStreams),
	"count":       once((*load).countAll),
	"first":       once((*load).listFirst),
	"hashkv":      once((*load).hashKV),
	"snapshot":    once((*load).snapshot),
	"defragment":  once((*load).defragmentWhole),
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

// Values are cut from this many random bytes. Generating each anew would take processor time from the members.
// No store compresses over a distance at which two values are likely to overlap.
const poolSize = 64 << 20

func newPool(valueSize int) string {
	var seed [32]byte
	cryptorand.Read(seed[:])
	pool := make([]byte, poolSize+valueSize)
	rand.NewChaCha8(seed).Read(pool)
	return string(pool)
}

// newValue is random throughout, so that no store gains by compression.
func (l *load) newValue() string {
	start := rand.IntN(poolSize)
	return l.pool[start : start+l.valueSize]
}

// keyAt returns the key of an index from 0 to --keys.
func (l *load) keyAt(index int) string {
	number := l.firstKey + index*l.keyStride
	if l.pods {
		return podKey(number)
	}
	return key(l.keySize, number)
}

func (l *load) prefix() string {
	if l.pods {
		return podsPrefix
	}
	return keyPrefix(l.keySize)
}

// A client has one call in flight. It belongs to one goroutine.
type client struct {
	*load
	number int
	conn   *clientv3.Client
}

func (l *load) newClient(number int) *client {
	return &client{l, number, l.conns[number%len(l.conns)]}
}

// step runs the workload's operation on a random key, and counts the outcome with its latency since due.
func (c *client) step(due time.Time) {
	ctx, cancel := context.WithTimeout(context.Background(), c.timeout)
	defer cancel()
	if c.workload == "gateway" {
		// Timers wake up to a millisecond late, which is as long as this put takes.
		due = time.Now()
	}
	revision, err := workloads[c.workload](c, ctx, c.keyAt(rand.IntN(c.keys)))
	if err != nil {
		c.tally.failed(err)
		return
	}
	c.revision.Store(revision)
	if c.workload != "watch" { // there the watchers count events
		c.tally.succeeded(time.Since(due))
	}
}

func (c *client) list(ctx context.Context, _ string) (int64, error) {
	response, err := c.conn.Get(ctx, c.prefix(), clientv3.WithPrefix())
	if err != nil {
		return 0, err
	}
	return response.Header.Revision, nil
}

func (c *client) put(ctx context.Context, key string) (int64, error) {
	return c.putValue(ctx, key, c.newValue())
}

func (c *client) putValue(ctx context.Context, key, value string) (int64, error) {
	answer, err := c.conn.Put(ctx, key, value)
	if err != nil {
		return 0, err
	}
	return answer.Header.Revision, nil
}

func (c *client) putOrRange(ctx context.Context, key string) (int64, error) {
	if rand.IntN(2) == 0 {
		return c.put(ctx, key)
	}
	return c.get(ctx, key)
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
		Then(clientv3.OpPut(key, c.newValue())).
		Commit()
	if err != nil {
		return 0, err
	}
	if !answer.Succeeded {
		return 0, errors.New("a comparison that always holds has failed")
	}
	return answer.Header.Revision, nil
}
