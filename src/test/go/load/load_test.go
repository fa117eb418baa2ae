package main

import (
	"bytes"
	"compress/flate"
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

func TestPercentilesAreExactToAThousandthAndLeaveOutTheWarmUp(t *testing.T) {
	var counted tally
	counted.succeeded(time.Hour)
	counted.open()
	for ms := 1; ms <= 1000; ms++ {
		counted.succeeded(time.Duration(ms) * time.Millisecond)
	}

	r := counted.report()

	if r.Count != 1000 || r.Max != 1000 || r.Mean != 500.5 || r.verdict() != nil {
		t.Errorf("report: %+v", r)
	}
	for want, got := range map[float64]float64{500: r.P50, 990: r.P99, 999: r.P999} {
		if got < want || got > want*bucketRatio {
			t.Errorf("percentile: %v, want %v", got, want)
		}
	}
}

func TestTheHistogramHoldsEveryDuration(t *testing.T) {
	var counted tally
	counted.open()
	if r := counted.report(); r.Mean != 0 || r.P999 != 0 {
		t.Errorf("without calls: %+v", r)
	}
	counted.succeeded(0)
	counted.succeeded(math.MaxInt64)

	if r := counted.report(); r.P50 > 1e-6 || r.P99 != r.Max {
		t.Errorf("report: %+v", r)
	}
}

func TestErrorsAreCountedByStatusFromTheStartAndFailTheRun(t *testing.T) {
	var counted tally
	counted.failed(rpctypes.ErrNoSpace)
	counted.open()
	counted.failed(rpctypes.ErrTooManyRequests)
	counted.failed(fmt.Errorf("compaction: %w", context.DeadlineExceeded))
	counted.failed(status.Error(codes.Unavailable, "gone"))
	counted.failed(errors.New("odd"))

	r := counted.report()

	want := map[codes.Code]errorCount{
		codes.ResourceExhausted: {2, "etcdserver: mvcc: database space exceeded"},
		codes.DeadlineExceeded:  {1, "compaction: context deadline exceeded"},
		codes.Unavailable:       {1, "rpc error: code = Unavailable desc = gone"},
		codes.Unknown:           {1, "odd"},
	}
	if !maps.Equal(r.ErrorsByCode, want) || fmt.Sprint(r.verdict()) != "5 errors, such as: odd" {
		t.Errorf("report: %+v, verdict: %v", r, r.verdict())
	}
}

func TestARepeatedEventIsAnErrorAndDoesNotCompleteADelivery(t *testing.T) {
	var l load
	l.tally.open()
	value := []byte("12345678")
	awaited, _ := l.deliveries.expect(value, 2)
	event := &clientv3.Event{Kv: &mvccpb.KeyValue{ModRevision: 7, Value: value}}
	watch := func(events ...*clientv3.Event) {
		answers := make(chan clientv3.WatchResponse, 1)
		answers <- clientv3.WatchResponse{Events: events}
		close(answers)
		l.receive(answers)
	}

	watch(event, event)
	if r := l.tally.report(); r.Count != 1 || r.Errors != 1 || awaited.missing.Load() != 1 {
		t.Fatalf("after one watcher: %+v", r)
	}
	watch(event)
	select {
	case <-awaited.complete:
	default:
		t.Error("incomplete after both watchers")
	}
}

func TestAFanOutCountsOnlyAWatcherThatGotEveryRevisionOnce(t *testing.T) {
	for revisions, want := range map[string]int64{"123": 3, "12": 0, "122": 0, "134": 0} {
		l := load{options: options{total: 3}}
		l.tally.open()
		answers := make(chan clientv3.WatchResponse, len(revisions))
		for _, digit := range revisions {
			answers <- clientv3.WatchResponse{Events: []*clientv3.Event{{Kv: &mvccpb.KeyValue{ModRevision: int64(digit - '0')}}}}
		}
		close(answers)

		err := l.receiveAll(answers)

		if got := l.tally.report().Count; got != want || (err == nil) != (want > 0) {
			t.Errorf("revisions %s: %d events, error: %v", revisions, got, err)
		}
	}
}

func TestKeysAreThoseOfAkkadBench(t *testing.T) {
	for size, want := range map[int]string{
		11: "b0000000042",
		21: "ben000000000000000042",
		32: "bench/00000000000000000000000042",
	} {
		if got := key(size, 42); got != want {
			t.Errorf("key of %d bytes: %s, want %s", size, got, want)
		}
	}
}

func TestValuesAreIncompressible(t *testing.T) {
	l := load{options: options{valueSize: 2000}, pool: newPool(2000)}
	var packed bytes.Buffer
	packer, _ := flate.NewWriter(&packed, flate.BestCompression)
	for range 1000 {
		packer.Write([]byte(l.newValue()))
	}
	packer.Close()

	if packed.Len() < 1_980_000 {
		t.Errorf("2 MB of values were compressed to %d bytes", packed.Len())
	}
}

func TestALateCallKeepsItsDueTimeAndTheTotalEndsTheSchedule(t *testing.T) {
	calls := schedule{start: time.Now().Add(-time.Hour), rate: 4, total: 3}

	for number := range 3 {
		due, ok := calls.next(t.Context())
		if want := time.Duration(number) * 250 * time.Millisecond; !ok || due.Sub(calls.start) != want {
			t.Errorf("call %d: due after %v (%v), want %v", number, due.Sub(calls.start), ok, want)
		}
	}
	if _, ok := calls.next(t.Context()); ok {
		t.Error("a call beyond the total")
	}
}

func TestTheEndOfTheRunEndsTheWaitForACall(t *testing.T) {
	calls := schedule{start: time.Now().Add(time.Hour), rate: 1}
	running, stop := context.WithCancel(t.Context())
	go stop()

	if _, ok := calls.next(running); ok {
		t.Error("a call after the end")
	}
}

func TestATaskLastsUntilItsMetricRisesNotUntilItsCallReturns(t *testing.T) {
	var scrapes atomic.Int64
	member := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprintf(w, "done_sum 9\ndone %d\n", 7+scrapes.Add(1)/3)
	}))
	defer member.Close()
	l := load{options: options{endpoints: []string{member.URL}}}
	returnAtOnce := func(*load, context.Context) error { return nil }

	if err := l.perform(t.Context(), &task{returnAtOnce, "done"}, metricsInterval); err != nil || scrapes.Load() != 3 {
		t.Errorf("ended after %d scrapes: %v", scrapes.Load(), err)
	}
	if err := l.perform(t.Context(), &task{returnAtOnce, "other"}, metricsInterval); fmt.Sprint(err) != member.URL+"/metrics lacks other" {
		t.Errorf("without the metric: %v", err)
	}
}

func TestAnInvalidCommandLineIsRefusedInOneLine(t *testing.T) {
	for arguments, want := range map[string]string{
		"":                              "--endpoints is required",
		"--nothing":                     "flag provided but not defined: -nothing",
		"--endpoints=x put":             `unexpected argument "put"`,
		"--endpoints=x --workload=swim": "--workload: swim (expected: " + workloadNames + ")",
		"--endpoints=x --clients=0":     "--clients: 0 (expected: at least 1)",
		"--endpoints=x --rate=NaN":      "--rate: NaN (expected: at least 0)",
		"--endpoints=x --during=lunch":  "--during: lunch (expected: " + maintenanceNames + ")",
		"--endpoints=x --duration=0":    "--duration: 0s (expected: at least 1ms)",
		"--endpoints=x --workload=watch --value-size=7": "--value-size: 7 (expected: at least 8)",
	} {
		if _, err := parse(strings.Fields(arguments), nil); fmt.Sprint(err) != want {
			t.Errorf("%q: %v, want %s", arguments, err, want)
		}
	}
}
