package main

import (
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"sync"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

const (
	// Each bucket of the histogram ends 0.1 % after the one before, which bounds the error of a percentile.
	bucketRatio = 1.001
	// Enough for the longest time.Duration.
	buckets = 44_000
)

// A tally counts errors from the start, and successes once it is open. Any goroutine may use it.
type tally struct {
	mutex       sync.Mutex
	isOpen      bool
	histogram   [buckets]int64
	count       int64
	untimed     int64
	sumMillis   float64
	slowest     time.Duration
	compactions int64
	errors      map[codes.Code]errorCount
}

// An errorCount holds the errors of one gRPC status.
type errorCount struct {
	Count int64  `json:"count"`
	First string `json:"first"`
}

type report struct {
	Workload    string  `json:"workload"`
	Unit        string  `json:"unit"`
	Clients     int     `json:"clients"`
	Connections int     `json:"connections"`
	Count       int64   `json:"count"`
	Seconds     float64 `json:"seconds"`
	PerSecond   float64 `json:"per_second"`
	Mean        float64 `json:"mean_ms"`
	P50         float64 `json:"p50_ms"`
	P99         float64 `json:"p99_ms"`
	P999        float64 `json:"p999_ms"`
	Max         float64 `json:"max_ms"`
	// ProcessorSeconds is this program's own time in the window.
	ProcessorSeconds float64                   `json:"load_cpu_seconds"`
	Compactions      int64                     `json:"compactions"`
	Errors           int64                     `json:"errors"`
	ErrorsByCode     map[codes.Code]errorCount `json:"errors_by_code"`
	// Figures are what only this workload measures.
	Figures map[string]float64 `json:"figures,omitempty"`
}

func (t *tally) open() {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	t.isOpen = true
}

func (t *tally) succeeded(latency time.Duration) {
	bucket := int(math.Ceil(math.Log(float64(max(latency, 1))) / math.Log(bucketRatio)))
	t.mutex.Lock()
	defer t.mutex.Unlock()
	if t.isOpen {
		t.histogram[bucket]++
		t.count++
		t.sumMillis += millis(latency)
		t.slowest = max(t.slowest, latency)
	}
}

func (t *tally) succeededUntimed(count int64) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	if t.isOpen {
		t.untimed += count
	}
}

func (t *tally) compacted() {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	if t.isOpen {
		t.compactions++
	}
}

func (t *tally) failed(err error) {
	code := codeOf(err)
	t.mutex.Lock()
	defer t.mutex.Unlock()
	if t.errors == nil {
		t.errors = map[codes.Code]errorCount{}
	}
	counted, ok := t.errors[code]
	if !ok {
		counted.First = err.Error()
	}
	counted.Count++
	t.errors[code] = counted
}

// codeOf recovers the gRPC status, which the client has turned into an error of etcd or of the context.
func codeOf(err error) codes.Code {
	if etcdError, ok := errors.AsType[rpctypes.EtcdError](err); ok {
		return etcdError.Code()
	}
	if known, ok := status.FromError(err); ok {
		return known.Code()
	}
	return status.FromContextError(err).Code()
}

// report fills in the counts and the latencies.
func (t *tally) report() report {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	r := report{Count: t.count + t.untimed, Compactions: t.compactions, ErrorsByCode: map[codes.Code]errorCount{}}
	for code, counted := range t.errors {
		r.ErrorsByCode[code] = counted
		r.Errors += counted.Count
	}
	if t.count > 0 {
		r.Mean, r.Max = t.sumMillis/float64(t.count), millis(t.slowest)
		r.P50, r.P99, r.P999 = t.quantile(500), t.quantile(990), t.quantile(999)
	}
	return r
}

// quantile is the latency, in milliseconds, that so many of a thousand calls did not exceed.
func (t *tally) quantile(perMille int64) float64 {
	bucket := 0
	for seen := t.histogram[0]; seen*1000 < t.count*perMille; seen += t.histogram[bucket] {
		bucket++
	}
	return min(math.Pow(bucketRatio, float64(bucket))/float64(time.Millisecond), millis(t.slowest))
}

func millis(d time.Duration) float64 {
	return float64(d) / float64(time.Millisecond)
}

// verdict is an error if any call failed.
func (r report) verdict() error {
	if r.Errors == 0 {
		return nil
	}
	code := slices.Min(slices.Collect(maps.Keys(r.ErrorsByCode)))
	return fmt.Errorf("%d errors, such as: %s", r.Errors, r.ErrorsByCode[code].First)
}
