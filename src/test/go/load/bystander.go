package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"slices"
	"sync"

	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc/connectivity"
)

const bystanderRate = 10

// startBystander returns once it is connected. It is a process of its own, because in the crowd's its calls would wait
// for seconds in Go's scheduler.
func (l *load) startBystander(ctx context.Context, fail func(error)) (stop func() error, err error) {
	child := exec.CommandContext(ctx, os.Args[0], slices.Concat(os.Args[1:], []string{"--workload=bystander"})...)
	child.Stderr = os.Stderr
	input, err := child.StdinPipe()
	if err != nil {
		return nil, err
	}
	output, err := child.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if err := child.Start(); err != nil {
		return nil, err
	}
	var result report
	lines := json.NewDecoder(output)
	err = lines.Decode(&result)
	var ended sync.WaitGroup
	ended.Go(func() {
		for lines.Decode(&result) == nil {
		}
		if err := child.Wait(); err != nil {
			fail(fmt.Errorf("the bystander: %w", err))
		}
	})
	return func() error {
		input.Close()
		ended.Wait()
		maps.Copy(l.figures, result.Figures)
		return context.Cause(ctx)
	}, err
}

// standBy waits until the first member is gone, and changes what the crowd watches. Until its input ends, it puts and
// lists at the second member, and at the first once its connection is back.
func (l *load) standBy(ctx context.Context) error {
	restarted := l.conns[0].ActiveConnection()
	restarted.WaitForStateChange(ctx, connectivity.Ready)
	if err := l.putEach(ctx, crowdPrefixes, quietPrefix); err != nil {
		return err
	}
	running, stop := context.WithCancel(ctx)
	kinds := timings{}
	puts, lists := kinds.add("put"), kinds.add("list")
	kinds.open()
	member := func() *clientv3.Client {
		if restarted.GetState() == connectivity.Ready {
			return l.conns[0]
		}
		return l.conns[1]
	}
	var all sync.WaitGroup
	all.Go(func() {
		l.arrive(running, bystanderRate, puts, func(ctx context.Context) error {
			_, err := member().Put(ctx, l.keyAt(0), l.newValue())
			return err
		})
	})
	all.Go(func() {
		l.arrive(running, bystanderRate, lists, func(ctx context.Context) error {
			_, err := member().Get(ctx, l.keyAt(0), clientv3.WithRange(l.keyAt(20)))
			return err
		})
	})
	_, err := io.Copy(io.Discard, os.Stdin)
	stop()
	all.Wait()
	kinds.reportTo(l.figures)
	return err
}
