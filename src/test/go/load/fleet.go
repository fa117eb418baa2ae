package main

// What a fleet of clients does to one member in the long run: it watches in thousands, stalls, or leaks.

import (
	"context"
	"fmt"
	"strings"
	"sync"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
)

const (
	burstWriters = 200
	burstKeys    = 100

	stalledCalls = 4

	leakedWatchesOfConnection = 200
	// The smallest that HTTP/2 starts with. It also keeps gRPC from enlarging the window.
	stalledWindow = 65535
)

// burst lets all watchers see call.Writes puts at once, and returns how many of those were acknowledged.
// An error that begins with "violation" is one that no fault excuses.
func (r *remote) burst(ctx context.Context, call remoteCall) (remoteAnswer, error) {
	last := fmt.Sprint(call.Key, "last")
	watches := make([]clientv3.WatchChan, call.Number)
	begin, err := r.conn.Get(ctx, last)
	if err != nil {
		return remoteAnswer{}, err
	}
	var stream clientv3.Watcher
	for i := range watches {
		if i%watchersOfStream == 0 {
			stream = clientv3.NewWatcher(r.conn)
		}
		watches[i] = stream.Watch(ctx, call.Key, clientv3.WithPrefix(), clientv3.WithRev(begin.Header.Revision+1))
	}
	var acknowledged sync.Map
	var count int64
	_ = inParallel(ctx, burstWriters, call.Writes, func(ctx context.Context, number int) error {
		if put, err := r.conn.Put(ctx, fmt.Sprint(call.Key, number%burstKeys), "value"); err == nil {
			acknowledged.Store(put.Header.Revision, true)
		}
		return nil
	})
	if _, err := r.conn.Put(ctx, last, "value"); err != nil {
		return remoteAnswer{}, err
	}
	acknowledged.Range(func(any, any) bool { count++; return true })
	return remoteAnswer{Number: count}, inParallel(ctx, len(watches), len(watches), func(_ context.Context, i int) error {
		return receiveBurst(watches[i], last, &acknowledged, count)
	})
}

// receiveBurst reads up to the event of the key last. It must find each acknowledged revision, once and in order.
func receiveBurst(watch clientv3.WatchChan, last string, acknowledged *sync.Map, missing int64) error {
	var previous int64
	for response := range watch {
		if err := response.Err(); err != nil {
			return err
		}
		for _, event := range response.Events {
			if event.Kv.ModRevision <= previous {
				return fmt.Errorf("violation: a watcher got revision %d after %d", event.Kv.ModRevision, previous)
			}
			previous = event.Kv.ModRevision
			if _, found := acknowledged.Load(previous); found {
				missing--
			}
			if string(event.Kv.Key) != last {
				continue
			}
			if missing > 0 {
				return fmt.Errorf("violation: a watcher has missed %d acknowledged puts", missing)
			}
			return nil
		}
	}
	return fmt.Errorf("a watch ended with %d events to go", missing)
}

// stall asks for lists of the prefix, for its events and for snapshots, and reads none of them while the process lives.
func (r *remote) stall(prefix string) error {
	key, end := []byte(prefix), []byte(clientv3.GetPrefixRangeEnd(prefix))
	requests := map[string]any{
		"KV/Range":             &pb.RangeRequest{Key: key, RangeEnd: end},
		"Watch/Watch":          createWatch(prefix),
		"Maintenance/Snapshot": &pb.SnapshotRequest{},
	}
	for range stalledCalls {
		conn, err := r.dialBare()
		if err != nil {
			return err
		}
		for method, request := range requests {
			stream, err := open(conn, method, request, 1)
			if err != nil {
				return err
			}
			if method != "Watch/Watch" {
				_ = stream.CloseSend()
			}
		}
	}
	return nil
}

// leak opens connections with watches and a keep-alive stream, and closes none. It returns how many got that far,
// because the member may refuse the rest.
func (r *remote) leak(ctx context.Context, call remoteCall) (answer remoteAnswer, err error) {
	for number := int64(0); number < call.Number && ctx.Err() == nil; number++ {
		conn, err := r.dialBare()
		if err != nil {
			return answer, err
		}
		watches, err := open(conn, "Watch/Watch", createWatch(fmt.Sprint(call.Key, number)), leakedWatchesOfConnection)
		if err != nil {
			continue
		}
		go func() {
			for watches.RecvMsg(&pb.WatchResponse{}) == nil {
			}
		}()
		if _, err := open(conn, "Lease/LeaseKeepAlive", &pb.LeaseKeepAliveRequest{ID: 1}, 1); err == nil {
			answer.Number++
		}
	}
	return answer, nil
}

func createWatch(prefix string) *pb.WatchRequest {
	create := &pb.WatchCreateRequest{Key: []byte(prefix), RangeEnd: []byte(clientv3.GetPrefixRangeEnd(prefix))}
	return &pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{CreateRequest: create}}
}

// dialBare connects without etcd's library, which would read every response.
func (r *remote) dialBare() (*grpc.ClientConn, error) {
	return grpc.NewClient(
		"passthrough:///"+strings.TrimPrefix(r.conn.Endpoints()[0], "https://"),
		grpc.WithTransportCredentials(credentials.NewTLS(r.tls)),
		grpc.WithInitialWindowSize(stalledWindow),
	)
}

func open(conn *grpc.ClientConn, method string, request any, times int) (grpc.ClientStream, error) {
	kind := &grpc.StreamDesc{ClientStreams: true, ServerStreams: true}
	stream, err := conn.NewStream(context.Background(), kind, "/etcdserverpb."+method)
	for ; err == nil && times > 0; times-- {
		err = stream.SendMsg(request)
	}
	return stream, err
}
