package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/base64"
	"fmt"
	"time"
)

const (
	deployments = 20
	replicas    = 50

	podsPath        = "/api/v1/namespaces/default/pods"
	secretsPath     = "/api/v1/namespaces/default/secrets"
	deploymentsPath = "/apis/apps/v1/namespaces/default/deployments"
	// The load deletes only what has its label.
	ours = "?labelSelector=akkad-bench"

	protobuf     = "application/vnd.kubernetes.protobuf"
	metadataOnly = "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1"

	// Without a grace period, a deleted pod does not wait for a kubelet.
	deployment = `{"metadata":{"name":"%[1]s","labels":{"akkad-bench":""}},"spec":{"replicas":%[2]d,
		"selector":{"matchLabels":{"akkad-bench":"%[1]s"}},"template":{"metadata":{"labels":{"akkad-bench":"%[1]s"}},
		"spec":{"terminationGracePeriodSeconds":0,"containers":[{"name":"app","image":"app"}]}}}}`
	secretHead = `{"metadata":{"name":"bench-%d","labels":{"akkad-bench":""}},"data":{"value":"`
)

// A kubernetes loads an API server in cycles. Each deletes the objects of the one before, has pods scheduled, creates
// --keys secrets of --value-size, and lists them.
type kubernetes struct {
	*load
	api    *web
	cycles int64
	// seconds are those of each step, summed over the cycles.
	seconds map[string]float64
}

// prepareKubernetes runs the warm-up. Without one, the store's latency counts from the API server's start.
func (l *load) prepareKubernetes(background context.Context) (window func() error, err error) {
	k := &kubernetes{load: l, api: l.webs[0]}
	var before histogram
	if l.warmup > 0 {
		if err := k.cycleFor(background, l.warmup); err != nil {
			return nil, err
		}
		if before, err = k.storeLatency(background); err != nil {
			return nil, err
		}
	}
	return func() error {
		first := k.cycles
		if err := k.cycleFor(background, l.duration); err != nil {
			return err
		}
		for step, seconds := range k.seconds {
			l.figures[step+"_seconds"] = seconds / float64(k.cycles-first)
		}
		latency, err := k.storeLatency(background)
		if err != nil {
			return err
		}
		latency.subtract(before)
		l.figures["store_mean_ms"] = 1000 * latency.sum / latency.count()
		l.figures["store_p50_ms"] = 1000 * latency.quantile(0.5)
		l.figures["store_p99_ms"] = 1000 * latency.quantile(0.99)
		return nil
	}, nil
}

// cycleFor runs whole cycles, and at least one.
func (k *kubernetes) cycleFor(background context.Context, length time.Duration) error {
	k.seconds = map[string]float64{}
	for begin := time.Now(); ; {
		if err := k.cycle(background); err != nil {
			return err
		}
		if time.Since(begin) >= length || (k.total > 0 && k.cycles >= k.total) {
			return nil
		}
	}
}

func (k *kubernetes) cycle(background context.Context) error {
	ctx, cancel := context.WithTimeout(background, k.timeout)
	defer cancel()
	cycleBegin := time.Now()
	for _, step := range []struct {
		name string
		run  func(context.Context) error
	}{{"delete", k.deleteAll}, {"pods", k.schedulePods}, {"secrets", k.createSecrets}, {"list", k.listSecrets}} {
		begin := time.Now()
		if err := step.run(ctx); err != nil {
			return fmt.Errorf("%s: %w", step.name, err)
		}
		k.seconds[step.name] += time.Since(begin).Seconds()
	}
	k.cycles++
	k.tally.succeeded(time.Since(cycleBegin))
	return nil
}

// deleteAll leaves the pods to the garbage collector, and waits for it.
func (k *kubernetes) deleteAll(ctx context.Context) error {
	if k.cycles == 0 && !k.resume {
		return nil
	}
	err := inParallel(ctx, k.clients, k.keys, func(ctx context.Context, number int) error {
		_, err := k.api.call(ctx, "DELETE", fmt.Sprintf("%s/bench-%d", secretsPath, number), protobuf, nil)
		return err
	})
	if err != nil {
		return err
	}
	if _, err := k.api.call(ctx, "DELETE", deploymentsPath+ours, protobuf, nil); err != nil {
		return err
	}
	return k.awaitScheduled(ctx, 0)
}

func (k *kubernetes) schedulePods(ctx context.Context) error {
	for i := range deployments {
		body := fmt.Appendf(nil, deployment, fmt.Sprintf("bench-%d-%d", k.cycles, i), replicas)
		if _, err := k.api.call(ctx, "POST", deploymentsPath, protobuf, body); err != nil {
			return err
		}
	}
	return k.awaitScheduled(ctx, deployments*replicas)
}

// awaitScheduled returns when so many pods have a node. The API server ends a watch that falls behind.
func (k *kubernetes) awaitScheduled(ctx context.Context, pods int) error {
	for {
		if reached, err := k.watchScheduled(ctx, pods); reached || err != nil {
			return err
		}
	}
}

func (k *kubernetes) watchScheduled(ctx context.Context, wanted int) (reached bool, err error) {
	const query = "&fieldSelector=spec.nodeName!%3D&watch=true" +
		"&sendInitialEvents=true&allowWatchBookmarks=true&resourceVersionMatch=NotOlderThan"
	events, err := k.api.open(ctx, "GET", podsPath+ours+query, metadataOnly, nil)
	if err != nil {
		return false, err
	}
	defer events.Close()
	pods, current := 0, false
	lines := bufio.NewScanner(events)
	for lines.Scan() {
		// Decoding the objects would take processor time from the servers.
		switch kind, _, _ := bytes.Cut(lines.Bytes(), []byte(",")); string(kind) {
		case `{"type":"ADDED"`:
			pods++
		case `{"type":"DELETED"`:
			pods--
		case `{"type":"BOOKMARK"`: // the first follows the pods that existed
			current = true
		}
		if current && pods == wanted {
			return true, nil
		}
	}
	return false, lines.Err()
}

func (k *kubernetes) createSecrets(ctx context.Context) error {
	return inParallel(ctx, k.clients, k.keys, func(ctx context.Context, number int) error {
		body := base64.StdEncoding.AppendEncode(fmt.Appendf(nil, secretHead, number), []byte(k.newValue()))
		_, err := k.api.call(ctx, "POST", secretsPath, metadataOnly, append(body, `"}}`...))
		return err
	})
}

func (k *kubernetes) listSecrets(ctx context.Context) error {
	length, err := k.api.call(ctx, "GET", secretsPath, protobuf, nil)
	if err == nil && length < int64(k.keys)*int64(k.valueSize) {
		return fmt.Errorf("%d secrets in only %d bytes", k.keys, length)
	}
	return err
}

func (k *kubernetes) storeLatency(background context.Context) (histogram, error) {
	ctx, cancel := context.WithTimeout(background, k.timeout)
	defer cancel()
	page, err := k.api.open(ctx, "GET", "/metrics", "text/plain", nil)
	if err != nil {
		return histogram{}, err
	}
	defer page.Close()
	return readHistogram(page, "etcd_request_duration_seconds")
}
