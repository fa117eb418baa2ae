package main

import (
	"context"
	"errors"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// openStreams opens --total streams with one watch each, and keeps them open.
func (l *load) openStreams(watching context.Context) error {
	return inParallel(watching, l.clients, int(l.total), func(_ context.Context, number int) error {
		stream := clientv3.NewWatcher(l.conns[number%len(l.conns)])
		if answer := <-stream.Watch(context.WithoutCancel(watching), l.keyAt(number), clientv3.WithCreatedNotify()); !answer.Created {
			return errors.Join(errors.New("a watch was not created"), answer.Err())
		}
		l.tally.succeededUntimed(1)
		return nil
	})
}

// grant makes a lease that outlasts the benchmark.
func (c *client) grant(ctx context.Context, _ string) (int64, error) {
	answer, err := c.conn.Grant(ctx, 3600)
	if err != nil {
		return 0, err
	}
	return answer.Revision, nil
}
