package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
)

const maintenanceNames = "compaction or defragmentation"

// maintenance holds what --during can name. Each returns when the first endpoint has finished the work.
var maintenance = map[string]func(l *load, ctx context.Context) error{
	"compaction":      (*load).compactPhysically,
	"defragmentation": (*load).defragment,
}

func (l *load) compactPhysically(ctx context.Context) error {
	answer, err := l.conns[0].Get(ctx, l.keyAt(0), clientv3.WithCountOnly())
	if err != nil {
		return err
	}
	_, err = l.conns[0].Compact(ctx, answer.Header.Revision, clientv3.WithCompactPhysical())
	return err
}

func (l *load) defragment(ctx context.Context) error {
	_, err := l.conns[0].Defragment(ctx, l.endpoints[0])
	return err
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
