package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	"go.uber.org/zap"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

const (
	incidentDeadline = 10 * time.Second
	incidentTTL      = 15
	// Each picks a member by chance, so it takes several to have one at the member that fails.
	incidentHolders = 6
	// Go's client resumes a quiet watch where it last heard of it, and a long incident can outlast that history.
	progressInterval = 5 * time.Second
)

// An impact is what the clients noticed of an incident.
type impact struct {
	Calls         int            `json:"calls"`
	InFlight      int            `json:"inFlight"` // calls that broke with their connection
	Failed        map[string]int `json:"failed"`   // the other calls that failed, by kind
	FirstError    string         `json:"firstError"`
	PauseMillis   float64        `json:"pauseMillis"` // the longest time without an acknowledged put
	EndedWatches  int            `json:"endedWatches"`
	EndedSessions int            `json:"endedSessions"`
	LostLocks     int            `json:"lostLocks"`
}

// A holder keeps a watch, a session and a lock throughout the incident.
type holder struct {
	watch    clientv3.WatchChan
	session  *concurrency.Session
	renewals <-chan *clientv3.LeaseKeepAliveResponse
	lock     *concurrency.Mutex
}

type incident struct {
	conn    *clientv3.Client
	prefix  string
	calls   sync.WaitGroup
	guard   sync.Mutex
	impact  impact
	lastPut time.Time
}

// observeIncident makes calls at fixed rates while its caller makes members fail. It prints "ready", and goes on until
// its input has ended and a later put has succeeded. Then it prints the impact as JSON.
// The folder has a client's certificate, or is "" without TLS.
func observeIncident(endpoints, folder string) (err error) {
	config := clientv3.Config{Endpoints: strings.Split(endpoints, ","), Logger: zap.NewNop()}
	if folder != "" {
		if config.TLS, err = tlsOf(folder); err != nil {
			return err
		}
	}
	conn, err := clientv3.New(config)
	if err != nil {
		return err
	}
	i := &incident{conn: conn, prefix: fmt.Sprintf("incident/%d/", time.Now().UnixNano())}
	i.impact.Failed = map[string]int{}
	inputEnded, endInput := context.WithCancel(context.Background())
	defer endInput()
	holders := make([]holder, incidentHolders)
	for n := range holders {
		if holders[n], err = i.hold(inputEnded, config, n); err != nil {
			return err
		}
	}
	running, stop := context.WithCancel(context.Background())
	i.lastPut = time.Now()
	i.repeat(running, "put", 10*time.Millisecond, func(ctx context.Context) error {
		isLast := inputEnded.Err() != nil
		err := i.put(ctx)
		if err == nil && isLast {
			stop()
		}
		return err
	})
	i.repeat(running, "get", 20*time.Millisecond, i.get)
	i.repeat(running, "watch", 100*time.Millisecond, i.openWatch)
	fmt.Println("ready")
	_, err = io.Copy(io.Discard, os.Stdin)
	endInput()
	for _, h := range holders {
		for len(h.renewals) > 0 {
			<-h.renewals
		}
	}
	time.AfterFunc(3*incidentDeadline, stop)
	i.calls.Wait()
	if err = errors.Join(err, i.check(holders)); err != nil {
		return err
	}
	return json.NewEncoder(os.Stdout).Encode(i.impact)
}

func (i *incident) hold(inputEnded context.Context, config clientv3.Config, number int) (h holder, err error) {
	conn, err := clientv3.New(config)
	if err != nil {
		return h, err
	}
	if h.session, err = concurrency.NewSession(conn, concurrency.WithTTL(incidentTTL)); err != nil {
		return h, err
	}
	if h.renewals, err = conn.KeepAlive(context.Background(), h.session.Lease()); err != nil {
		return h, err
	}
	h.watch = conn.Watch(context.Background(), i.prefix+"end")
	go func() {
		for range time.Tick(progressInterval) {
			// The last event must come unasked, because a request would also wake a watch that is stuck.
			if inputEnded.Err() != nil {
				return
			}
			// A request that fails leaves the watch at its older revision, and the watch itself is judged.
			_ = conn.RequestProgress(context.Background())
		}
	}()
	h.lock = concurrency.NewMutex(h.session, fmt.Sprint(i.prefix, "lock", number))
	return h, h.lock.Lock(context.Background())
}

func (i *incident) repeat(running context.Context, kind string, interval time.Duration, call func(context.Context) error) {
	i.calls.Go(func() {
		for range time.Tick(interval) {
			if running.Err() != nil {
				return
			}
			i.calls.Go(func() {
				ctx, cancel := context.WithTimeout(context.Background(), incidentDeadline)
				defer cancel()
				i.count(kind, call(ctx))
			})
		}
	})
}

func (i *incident) count(kind string, err error) {
	i.guard.Lock()
	defer i.guard.Unlock()
	i.impact.Calls++
	switch {
	case err == nil:
	case status.Code(err) == codes.Unavailable && !strings.Contains(err.Error(), "etcdserver:"):
		i.impact.InFlight++
	default:
		i.impact.Failed[kind]++
		if i.impact.FirstError == "" {
			i.impact.FirstError = err.Error()
		}
	}
}

func (i *incident) put(ctx context.Context) error {
	if _, err := i.conn.Put(ctx, i.prefix+"key", "value"); err != nil {
		return err
	}
	i.guard.Lock()
	defer i.guard.Unlock()
	i.impact.PauseMillis = max(i.impact.PauseMillis, time.Since(i.lastPut).Seconds()*1000)
	i.lastPut = time.Now()
	return nil
}

func (i *incident) get(ctx context.Context) error {
	_, err := i.conn.Get(ctx, i.prefix+"key")
	return err
}

// openWatch waits on a new stream for the event of a put, which a member that is behind does not have yet.
func (i *incident) openWatch(ctx context.Context) error {
	written, err := i.conn.Put(ctx, i.prefix+"watched", "value")
	if err != nil {
		return err
	}
	watcher := clientv3.NewWatcher(i.conn)
	defer watcher.Close()
	if response := <-watcher.Watch(ctx, i.prefix+"watched", clientv3.WithRev(written.Header.Revision)); len(response.Events) == 0 {
		return errors.Join(errors.New("a new watch got no event"), response.Err())
	}
	return nil
}

func (i *incident) check(holders []holder) error {
	ctx, cancel := context.WithTimeout(context.Background(), 3*incidentDeadline)
	defer cancel()
	for _, h := range holders {
		// A renewal must follow the incident. Without one, the client closes the channel within a TTL.
		if <-h.renewals == nil {
			i.impact.EndedSessions++
		}
		owned, err := i.conn.Get(ctx, h.lock.Key())
		if err != nil {
			return err
		}
		if owned.Count == 0 {
			i.impact.LostLocks++
		}
	}
	if _, err := i.conn.Put(ctx, i.prefix+"end", "value"); err != nil {
		return err
	}
	for _, h := range holders {
		if !h.getsEvent(ctx) {
			i.impact.EndedWatches++
		}
	}
	return nil
}

func (h holder) getsEvent(ctx context.Context) bool {
	for {
		select {
		case response, isOpen := <-h.watch:
			if !isOpen || !response.IsProgressNotify() {
				return len(response.Events) > 0
			}
		case <-ctx.Done():
			return false
		}
	}
}
