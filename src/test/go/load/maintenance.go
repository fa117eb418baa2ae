package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
)

const maintenanceNames = "compaction or defragmentation"

const metricsInterval = 250 * time.Millisecond

// A task is background work of a member. Its call may return before the work has ended, so a metric tells when it has.
type task struct {
	begin    func(l *load, ctx context.Context) error
	finished string
}

// maintenance holds what --during can name.
var maintenance = map[string]*task{
	"compaction":      {(*load).compactAll, "etcd_debugging_mvcc_db_compaction_total_duration_milliseconds_count"},
	"defragmentation": {(*load).defragment, "etcd_disk_backend_defrag_duration_seconds_count"},
}

// perform returns when the first endpoint, which must serve plain HTTP, has finished the task.
func (l *load) perform(ctx context.Context, t *task, interval time.Duration) error {
	url := "http://" + strings.TrimPrefix(l.endpoints[0], "http://") + "/metrics"
	before, err := metric(ctx, url, t.finished)
	if err != nil {
		return err
	}
	if err := t.begin(l, ctx); err != nil {
		return err
	}
	for {
		if now, err := metric(ctx, url, t.finished); err != nil || now != before {
			return err
		}
		time.Sleep(interval)
	}
}

func metric(ctx context.Context, url, name string) (string, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return "", err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err != nil {
		return "", err
	}
	for line := range strings.Lines(string(text)) {
		if value, ok := strings.CutPrefix(line, name+" "); ok {
			return strings.TrimSpace(value), nil
		}
	}
	return "", fmt.Errorf("%s lacks %s", url, name)
}

// compactAll first overwrites a key: a compaction that removes nothing is not counted.
func (l *load) compactAll(ctx context.Context) (err error) {
	var revision int64
	for range 2 {
		if revision, err = l.newClient(0).put(ctx, l.keyAt(0)); err != nil {
			return err
		}
	}
	_, err = l.conns[0].Compact(ctx, revision)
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
