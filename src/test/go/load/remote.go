package main

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"os"
	"strings"
	"sync"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/client/pkg/v3/transport"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	"go.uber.org/zap"
)

type remoteCall struct {
	ID      int64
	Method  string
	Key     string
	Number  int64 // a revision, a lease, a TTL or a number of clients
	Writes  int
	Puts    map[string]string
	Timeout time.Duration
}

type remoteAnswer struct {
	ID       int64         `json:"id"`
	Error    string        `json:"error"`
	Revision int64         `json:"revision"`
	Number   int64         `json:"number"`
	Entries  []remoteEntry `json:"entries"`
}

type remoteEntry struct {
	Key      string `json:"key"`
	Value    string `json:"value"`
	Revision int64  `json:"revision"`
}

type remote struct {
	conn    *clientv3.Client
	tls     *tls.Config
	writing sync.Mutex
}

// serveRemote lends etcd's Go client to the long run, which so has one workload for this client and for jetcd.
// Calls and answers are JSON lines with an id. The answer with id 0 says that the client is ready.
func serveRemote(endpoints, folder, user, password string) {
	tls, err := tlsOf(folder)
	if err != nil {
		log.Fatal(err)
	}
	conn, err := clientv3.New(clientv3.Config{
		Endpoints: strings.Split(endpoints, ","), TLS: tls, Username: user, Password: password, Logger: zap.NewNop(),
		DialTimeout: 10 * time.Second, DialKeepAliveTime: 10 * time.Second, DialKeepAliveTimeout: 10 * time.Second,
	})
	if err != nil {
		log.Fatal(err)
	}
	r := &remote{conn: conn, tls: tls}
	r.send(0, remoteAnswer{}, nil)
	for calls := json.NewDecoder(os.Stdin); ; {
		var call remoteCall
		if calls.Decode(&call) != nil {
			return
		}
		go func() {
			answer, err := r.execute(call)
			r.send(call.ID, answer, err)
		}()
	}
}

// tlsOf reads a folder that `akkadutl issue` has written.
func tlsOf(folder string) (*tls.Config, error) {
	files := transport.TLSInfo{TrustedCAFile: folder + "/ca.pem", CertFile: folder + "/cert.pem", KeyFile: folder + "/key.pem"}
	return files.ClientConfig()
}

func (r *remote) send(id int64, answer remoteAnswer, err error) {
	answer.ID = id
	if err != nil {
		answer.Error = err.Error()
	}
	r.writing.Lock()
	defer r.writing.Unlock()
	if err := json.NewEncoder(os.Stdout).Encode(answer); err != nil {
		log.Fatal(err)
	}
}

func (r *remote) execute(call remoteCall) (answer remoteAnswer, err error) {
	ctx, cancel := context.WithTimeout(context.Background(), call.Timeout)
	defer cancel()
	lease := clientv3.LeaseID(call.Number)
	switch call.Method {
	case "list":
		return r.list(ctx, call)
	case "swap":
		return r.swap(ctx, call)
	case "burst":
		return r.burst(ctx, call)
	case "leak":
		return r.leak(ctx, call)
	case "stall":
		err = r.stall(call.Key)
	case "watch":
		err = r.watch(call)
	case "lock":
		err = r.lock(ctx, call.Key, lease)
	case "grant":
		var granted *clientv3.LeaseGrantResponse
		if granted, err = r.conn.Grant(ctx, call.Number); err == nil {
			answer.Number = int64(granted.ID)
		}
	case "renew":
		_, err = r.conn.KeepAliveOnce(ctx, lease)
	case "revoke":
		_, err = r.conn.Revoke(ctx, lease)
	default:
		err = fmt.Errorf("unknown method %q", call.Method)
	}
	return answer, err
}

func entryOf(kv *mvccpb.KeyValue) remoteEntry {
	return remoteEntry{string(kv.Key), string(kv.Value), kv.ModRevision}
}

func (r *remote) list(ctx context.Context, call remoteCall) (remoteAnswer, error) {
	response, err := r.conn.Get(ctx, call.Key, clientv3.WithPrefix())
	if err != nil {
		return remoteAnswer{}, err
	}
	answer := remoteAnswer{Revision: response.Header.Revision, Number: response.Count, Entries: []remoteEntry{}}
	for _, kv := range response.Kvs {
		answer.Entries = append(answer.Entries, entryOf(kv))
	}
	return answer, nil
}

func (r *remote) swap(ctx context.Context, call remoteCall) (remoteAnswer, error) {
	var puts []clientv3.Op
	for key, value := range call.Puts {
		puts = append(puts, clientv3.OpPut(key, value))
	}
	response, err := r.conn.Txn(ctx).If(clientv3.Compare(clientv3.ModRevision(call.Key), "=", call.Number)).Then(puts...).Commit()
	if err != nil || !response.Succeeded {
		return remoteAnswer{}, err
	}
	return remoteAnswer{Revision: response.Header.Revision}, nil
}

// The session keeps the lease alive while it waits.
func (r *remote) lock(ctx context.Context, name string, lease clientv3.LeaseID) error {
	session, err := concurrency.NewSession(r.conn, concurrency.WithLease(lease))
	if err != nil {
		return err
	}
	defer session.Orphan()
	return concurrency.NewMutex(session, name).Lock(ctx)
}

// Each watch has a stream of its own, because a stream keeps the token that it was opened with.
func (r *remote) watch(call remoteCall) error {
	watcher := clientv3.NewWatcher(r.conn)
	defer watcher.Close()
	options := []clientv3.OpOption{clientv3.WithPrefix(), clientv3.WithPrevKV(), clientv3.WithRev(call.Number)}
	for response := range watcher.Watch(context.Background(), call.Key, options...) {
		if err := response.Err(); err != nil {
			return err
		}
		answer := remoteAnswer{Entries: []remoteEntry{}}
		for _, event := range response.Events {
			answer.Entries = append(answer.Entries, entryOf(event.Kv))
		}
		r.send(call.ID, answer, nil)
	}
	return errors.New("the watch was closed")
}
