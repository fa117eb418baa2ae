package main

import (
	"context"
	"fmt"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

const watchersOfStream = 100

// prepareFanOut follows etcd's `benchmark watch`: each stream creates its watchers in turn, and then --total puts
// follow without waiting for their events. With several --keys, they all watch the prefix of those.
// All of it must end within --duration.
func (l *load) prepareFanOut(background context.Context) (window func() error, err error) {
	watching, fail := context.WithCancelCause(background)
	time.AfterFunc(l.duration, func() { fail(context.DeadlineExceeded) })
	watches := make([]clientv3.WatchChan, l.watchers)
	streams := (l.watchers + watchersOfStream - 1) / watchersOfStream
	key, options := l.keyAt(0), []clientv3.OpOption{}
	if l.keys > 1 {
		key, options = l.prefix(), append(options, clientv3.WithPrefix())
	}
	begin := time.Now()
	err = inParallel(watching, streams, streams, func(_ context.Context, number int) error {
		stream := clientv3.NewWatcher(l.conns[number%len(l.conns)])
		for i := number; i < l.watchers; i += streams {
			// It returns when the server has answered.
			watches[i] = stream.Watch(watching, key, options...)
		}
		return nil
	})
	l.figures["watches_per_second"] = float64(l.watchers) / time.Since(begin).Seconds()
	return func() error {
		return inParallel(watching, l.watchers+1, l.watchers+1, func(ctx context.Context, number int) (err error) {
			if number < l.watchers {
				err = l.receiveAll(watches[number])
			} else {
				err = l.putWatchedKeys(ctx)
			}
			if err != nil {
				fail(err)
			}
			return err
		})
	}, err
}

func (l *load) putWatchedKeys(ctx context.Context) error {
	return inParallel(ctx, l.clients, int(l.total), func(ctx context.Context, number int) error {
		_, err := l.newClient(number).put(ctx, l.keyAt(number%l.keys))
		return err
	})
}

func (l *load) receiveAll(answers clientv3.WatchChan) error {
	var count, last int64
	for answer := range answers {
		if err := answer.Err(); err != nil {
			return fmt.Errorf("a watch ended: %w", err)
		}
		for _, event := range answer.Events {
			if count > 0 && event.Kv.ModRevision != last+1 {
				return fmt.Errorf("a watcher got revision %d after %d", event.Kv.ModRevision, last)
			}
			count, last = count+1, event.Kv.ModRevision
		}
		if count >= l.total {
			l.tally.succeededUntimed(count)
			return nil
		}
	}
	return fmt.Errorf("a watch ended after %d of %d events", count, l.total)
}
