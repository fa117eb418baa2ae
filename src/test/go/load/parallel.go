package main

import (
	"context"
	"sync"
	"sync/atomic"
)

// inParallel runs the jobs from 0 to before count, so many at a time. The first error cancels the others.
func inParallel(ctx context.Context, workers, count int, job func(ctx context.Context, number int) error) error {
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	var taken atomic.Int64
	var all sync.WaitGroup
	for range workers {
		all.Go(func() {
			for n := int(taken.Add(1)); n <= count && ctx.Err() == nil; n = int(taken.Add(1)) {
				if err := job(ctx, n-1); err != nil {
					fail(err)
				}
			}
		})
	}
	all.Wait()
	return context.Cause(ctx)
}
