package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
)

// The fill is not measured, so it does not depend on --clients.
const fillClients = 100

// A load is one run: its connections, and what it has counted.
type load struct {
	options
	conns []*clientv3.Client
	tally tally
	// revision is that of a recent call. Every watcher has passed it, so a compaction up to it cancels none.
	revision   atomic.Int64
	deliveries deliveries
}

func run(o options, out *json.Encoder) error {
	l := &load{options: o}
	defer l.disconnect()
	// background ends the watchers and the compactions.
	background, cancel := context.WithCancel(context.Background())
	defer cancel()
	if err := l.prepare(background); err != nil {
		return err
	}
	if l.compactEvery > 0 {
		go l.compactPeriodically(background)
	}
	result, err := l.measure(out)
	if err != nil {
		return err
	}
	if err := out.Encode(result); err != nil {
		return err
	}
	return result.verdict()
}

func (l *load) prepare(background context.Context) error {
	for i := range l.connections {
		endpoint := l.endpoints[i%len(l.endpoints)]
		if err := l.connect(endpoint); err != nil {
			return fmt.Errorf("cannot connect to %s: %w", endpoint, err)
		}
	}
	if l.fill {
		if err := l.putEveryKey(); err != nil {
			return fmt.Errorf("filling the key space failed: %w", err)
		}
	}
	if l.workload == "watch" {
		return l.startWatchers(background)
	}
	return nil
}

func (l *load) connect(endpoint string) error {
	config := clientv3.Config{Endpoints: []string{endpoint}, DialTimeout: l.timeout, Logger: zap.NewNop()}
	if l.tls.TrustedCAFile != "" || !l.tls.Empty() {
		var err error
		if config.TLS, err = l.tls.ClientConfig(); err != nil {
			return err
		}
	}
	// Any request size that the server takes may be measured; the client's own limit is 2 MiB.
	config.MaxCallSendMsgSize = 2*l.keySize + l.valueSize + 1024
	conn, err := clientv3.New(config)
	if err != nil {
		return err
	}
	l.conns = append(l.conns, conn)
	// The first call completes the handshakes, which must not be measured.
	ctx, cancel := context.WithTimeout(context.Background(), l.timeout)
	defer cancel()
	_, err = conn.Get(ctx, key(l.keySize, 0), clientv3.WithSerializable(), clientv3.WithCountOnly())
	return err
}

func (l *load) disconnect() {
	for _, conn := range l.conns {
		conn.Close()
	}
}

// putEveryKey stops at the first error.
func (l *load) putEveryKey() error {
	ctx, fail := context.WithCancelCause(context.Background())
	defer fail(nil)
	var clients sync.WaitGroup
	for i := range fillClients {
		c := l.newClient(i)
		clients.Go(func() {
			for number := i; number < l.keys && ctx.Err() == nil; number += fillClients {
				if _, err := c.call(ctx, (*client).put, number); err != nil {
					fail(err)
				}
			}
		})
	}
	clients.Wait()
	return context.Cause(ctx)
}

// measure counts the calls that end after the warm-up. The window lasts until the last of them has ended, so that a
// server which stalls at the end does not seem to have kept up.
func (l *load) measure(out *json.Encoder) (report, error) {
	var over atomic.Bool
	defer over.Store(true)
	var clients sync.WaitGroup
	for i := range l.clients {
		c := l.newClient(i)
		clients.Go(func() {
			for !over.Load() {
				c.step()
			}
		})
	}
	time.Sleep(l.warmup)
	if err := out.Encode(map[string]string{"window": "begins"}); err != nil {
		return report{}, err
	}
	begin, processorBefore := time.Now(), processorTime()
	l.tally.open()
	time.Sleep(l.duration)
	over.Store(true)
	clients.Wait()
	result := l.tally.report()
	result.Seconds = time.Since(begin).Seconds()
	result.PerSecond = float64(result.Count) / result.Seconds
	result.ProcessorSeconds = (processorTime() - processorBefore).Seconds()
	result.Workload, result.Clients, result.Connections = l.workload, l.clients, l.connections
	result.Unit = "requests"
	if l.workload == "watch" {
		result.Unit = "events"
	}
	return result, out.Encode(map[string]string{"window": "ends"})
}

func (l *load) compactPeriodically(background context.Context) {
	ticker := time.NewTicker(l.compactEvery)
	defer ticker.Stop()
	for {
		select {
		case <-background.Done():
			return
		case <-ticker.C:
			if revision := l.revision.Load(); revision > 0 {
				l.compact(background, revision)
			}
		}
	}
}

func (l *load) compact(background context.Context, revision int64) {
	ctx, cancel := context.WithTimeout(background, l.timeout)
	defer cancel()
	_, err := l.conns[0].Compact(ctx, revision)
	switch {
	case err == nil:
		l.tally.compacted()
	case errors.Is(err, rpctypes.ErrCompacted): // nothing was written since the last one
	default:
		l.tally.failed(fmt.Errorf("compaction: %w", err))
	}
}

func processorTime() time.Duration {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		panic(err) // only invalid arguments make it fail
	}
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}
