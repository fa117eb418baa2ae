package main

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
)

// streams are the features of gRPC that have many responses.
func (t *tour) streams() []feature {
	var watches pb.Watch_WatchClient
	open := func(ctx context.Context) (err error) {
		watches, err = pb.NewWatchClient(t.rpc()).Watch(ctx, grpc.MaxCallRecvMsgSize(responseBytesMax))
		return err
	}
	create := func(context.Context) error {
		return exchange(watches, t.keys, func(n int) *pb.WatchRequest {
			return createRequest(&pb.WatchCreateRequest{Key: tourKey(n), WatchId: int64(n + 1)})
		}, func(r *pb.WatchResponse) bool { return r.Created && !r.Canceled })
	}
	cancel := func(context.Context) error {
		return exchange(watches, t.keys, func(n int) *pb.WatchRequest {
			return &pb.WatchRequest{RequestUnion: &pb.WatchRequest_CancelRequest{CancelRequest: &pb.WatchCancelRequest{WatchId: int64(n + 1)}}}
		}, func(r *pb.WatchResponse) bool { return r.Canceled })
	}
	catchUp := func(previous bool) step {
		return func(context.Context) error {
			if err := watches.Send(t.watchSinceMark(previous)); err != nil {
				return err
			}
			for events := 0; events < t.keys; {
				answer, err := watches.Recv()
				if err != nil || answer.Canceled {
					return errors.Join(errors.New("the watch has ended"), err)
				}
				events += len(answer.Events)
			}
			return nil
		}
	}
	return []feature{
		{"watch, create one for each key", steps(t.withNothing, open), create},
		{"watch, cancel one for each key", steps(t.withNothing, open, create), cancel},
		{"watch the past", steps(t.withHistory, open), catchUp(false)},
		{"watch the past, with the previous values", steps(t.withHistory, open), catchUp(true)},
		{"lease keep-alive", t.withLeases(t.smallCalls()), t.keepAlive},
		{"list all keys, as a stream", t.withKeys, t.streamRange},
		{"snapshot", t.withKeysToCopy, t.snapshot},
	}
}

func createRequest(create *pb.WatchCreateRequest) *pb.WatchRequest {
	return &pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{CreateRequest: create}}
}

func (t *tour) watchSinceMark(previous bool) *pb.WatchRequest {
	return createRequest(&pb.WatchCreateRequest{
		Key: []byte(tourPrefix), RangeEnd: []byte(tourEnd), StartRevision: t.mark + 1, PrevKv: previous,
	})
}

// exchange sends so many requests without waiting, and reads as many responses.
func exchange[Q, A any](stream grpc.BidiStreamingClient[Q, A], count int, request func(n int) *Q, isRight func(*A) bool) error {
	go func() {
		// The receiving side reports why a stream has failed.
		for n := 0; n < count && stream.Send(request(n)) == nil; n++ {
		}
	}()
	for range count {
		answer, err := stream.Recv()
		if err != nil {
			return err
		}
		if !isRight(answer) {
			return fmt.Errorf("unexpected response: %v", answer)
		}
	}
	return nil
}

func (t *tour) keepAlive(ctx context.Context) error {
	stream, err := pb.NewLeaseClient(t.rpc()).LeaseKeepAlive(ctx)
	if err != nil {
		return err
	}
	return exchange(stream, t.keys, func(n int) *pb.LeaseKeepAliveRequest {
		return &pb.LeaseKeepAliveRequest{ID: int64(n%t.smallCalls() + 1)}
	}, func(r *pb.LeaseKeepAliveResponse) bool { return r.TTL > 0 })
}

func (t *tour) streamRange(ctx context.Context) error {
	request := &pb.RangeRequest{Key: []byte(tourPrefix), RangeEnd: []byte(tourEnd)}
	stream, err := pb.NewKVClient(t.rpc()).RangeStream(ctx, request, grpc.MaxCallRecvMsgSize(responseBytesMax))
	for err == nil {
		_, err = stream.Recv()
	}
	if errors.Is(err, io.EOF) {
		return nil
	}
	return err
}

// pages are the features that only HTTP has, or has in another form.
func (t *tour) pages() []feature {
	get := func(times int, path string) step {
		return func(ctx context.Context) error {
			return inParallel(ctx, 1, times, func(ctx context.Context, _ int) error {
				_, err := t.webs[0].call(ctx, "GET", path, "*/*", nil)
				return err
			})
		}
	}
	return []feature{
		{"/health", nil, get(max(1, t.smallCalls()/4), "/health")},
		{"/metrics", nil, get(30, "/metrics")},
		{"watch the past", t.withHistory, t.catchUpByGateway},
	}
}

func (t *tour) catchUpByGateway(ctx context.Context) error {
	body, err := t.openByGateway(ctx, "/v3/watch", t.watchSinceMark(false))
	if err != nil {
		return err
	}
	defer body.Close()
	return awaitText(body, `"kv":`, t.keys)
}

// awaitText reads whole lines until a text has appeared so many times.
func awaitText(from io.Reader, text string, times int) error {
	lines := bufio.NewReaderSize(from, 1<<20)
	for times > 0 {
		line, err := lines.ReadBytes('\n')
		if err != nil {
			return err
		}
		times -= bytes.Count(line, []byte(text))
	}
	return nil
}
