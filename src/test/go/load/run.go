package main

import (
	"context"
	"encoding/json"
	"fmt"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
)

// A load is one run: its connections, and what it has counted.
type load struct {
	options
	conns []*clientv3.Client
	webs  []*web
	pool  string
	tally tally
	// revision is that of a recent call. Every watcher has passed it, so a compaction up to it cancels none.
	revision   atomic.Int64
	deliveries deliveries
	figures    map[string]float64
}

func run(o options, out *json.Encoder) error {
	l := &load{options: o, pool: newPool(o.valueSize), figures: map[string]float64{}}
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
	if l.callsAPIServer() {
		return l.connectWeb(l.endpoints[0])
	}
	for i := range l.connections {
		endpoint := l.endpoints[i%len(l.endpoints)]
		if err := l.connect(endpoint); err != nil {
			return fmt.Errorf("cannot connect to %s: %w", endpoint, err)
		}
	}
	if l.fill {
		if err := l.putEveryKey(); err != nil {
			return err
		}
	}
	if l.workload == "watch" {
		return l.startWatchers(background)
	}
	return nil
}

func (l *load) connect(endpoint string) error {
	if l.workload == "gateway" || l.workload == "features" {
		if err := l.connectWeb(endpoint); err != nil {
			return err
		}
	}
	config := clientv3.Config{Endpoints: []string{endpoint}, DialTimeout: l.timeout, Logger: zap.NewNop()}
	if l.usesTLS() {
		var err error
		if config.TLS, err = l.tls.ClientConfig(); err != nil {
			return err
		}
	}
	// Any request size that the server takes may be measured; the client's own limit is 2 MiB.
	config.MaxCallSendMsgSize = l.batch * (2*l.keySize + l.valueSize + 1024)
	// One attempt: the client would otherwise repeat a failed read in silence.
	config.MaxUnaryRetries = 1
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

// measure counts the calls that end after the warm-up. The window lasts until the last of them has ended, so that a
// server which stalls at the end does not seem to have kept up.
func (l *load) measure(out *json.Encoder) (report, error) {
	running, stop := context.WithCancel(context.Background())
	defer stop()
	var window func() error
	if script := scripts[l.workload]; script != nil {
		var err error
		if window, err = script(l, running); err != nil {
			return report{}, err
		}
	} else {
		ended := l.startClients(running)
		time.Sleep(l.warmup)
		window = func() error {
			l.awaitEnd(ended)
			stop()
			<-ended
			return nil
		}
	}
	if err := out.Encode(map[string]string{"window": "begins"}); err != nil {
		return report{}, err
	}
	begin, processorBefore := time.Now(), processorTime()
	l.tally.open()
	if err := window(); err != nil {
		return report{}, err
	}
	result := l.tally.report()
	result.Seconds = time.Since(begin).Seconds()
	result.PerSecond = float64(result.Count) / result.Seconds
	result.ProcessorSeconds = (processorTime() - processorBefore).Seconds()
	result.Workload, result.Clients, result.Connections = l.workload, l.clients, l.connections
	result.Figures = l.figures
	switch l.workload {
	case "watch", "fan-out":
		result.Unit = "events"
	case "kubernetes":
		result.Unit = "cycles"
	default:
		result.Unit = "requests"
	}
	return result, out.Encode(map[string]string{"window": "ends"})
}

// startClients returns a channel that is closed when all of them have ended.
func (l *load) startClients(running context.Context) <-chan struct{} {
	calls := &schedule{start: time.Now(), rate: l.rate, total: l.total}
	var clients sync.WaitGroup
	for i := range l.clients {
		c := l.newClient(i)
		clients.Go(func() {
			for due, ok := calls.next(running); ok; due, ok = calls.next(running) {
				c.step(due)
			}
		})
	}
	ended := make(chan struct{})
	go func() {
		clients.Wait()
		close(ended)
	}()
	return ended
}

func (l *load) awaitEnd(clientsEnded <-chan struct{}) {
	ctx, cancel := context.WithTimeout(context.Background(), l.duration)
	defer cancel()
	if l.during != "" {
		if err := l.perform(ctx, maintenance[l.during], metricsInterval); err != nil {
			l.tally.failed(fmt.Errorf("%s: %w", l.during, err))
		}
		return
	}
	select {
	case <-ctx.Done():
	case <-clientsEnded:
	}
}

func processorTime() time.Duration {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		panic(err) // only invalid arguments make it fail
	}
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}
