package main

import (
	"context"
	"fmt"
	"io"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// once makes a script whose window is a single call, which must end within --duration.
func once(call func(*load, context.Context) error) func(*load, context.Context) (func() error, error) {
	return func(l *load, background context.Context) (func() error, error) {
		return func() error {
			ctx, cancel := context.WithTimeout(background, l.duration)
			defer cancel()
			return call(l, ctx)
		}, nil
	}
}

func (l *load) countAll(ctx context.Context) error {
	answer, err := l.conns[0].Get(ctx, l.prefix(), clientv3.WithPrefix(), clientv3.WithCountOnly())
	if err == nil && answer.Count != int64(l.keys) {
		return fmt.Errorf("counted %d keys (expected: %d)", answer.Count, l.keys)
	}
	return err
}

func (l *load) listFirst(ctx context.Context) error {
	answer, err := l.conns[0].Get(ctx, l.prefix(), clientv3.WithPrefix(), clientv3.WithLimit(int64(l.keys)))
	if err == nil && len(answer.Kvs) != l.keys {
		return fmt.Errorf("listed %d keys (expected: %d)", len(answer.Kvs), l.keys)
	}
	return err
}

// defragmentWhole waits for the work, which may outlast its call.
func (l *load) defragmentWhole(ctx context.Context) error {
	return l.perform(ctx, maintenance["defragmentation"], metricsInterval/5)
}

func (l *load) hashKV(ctx context.Context) error {
	_, err := l.conns[0].HashKV(ctx, l.endpoints[0], 0)
	return err
}

// snapshot discards what it receives, so that the client's disk is not measured.
func (l *load) snapshot(ctx context.Context) error {
	stream, err := l.conns[0].Snapshot(ctx)
	if err != nil {
		return err
	}
	defer stream.Close()
	_, err = io.Copy(io.Discard, stream)
	return err
}
