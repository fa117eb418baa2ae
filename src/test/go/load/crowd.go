package main

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"
)

const (
	crowdUsers      = 10
	crowdWatches    = 10
	crowdPrefixes   = 1000
	crowdPassword   = "crowd"
	leaseSeconds    = 60
	changesOfClient = 5
	// Few join at a time, so that only their return is a crowd.
	joiningAtOnce = 32
	// All clients share one machine with the members, so each must be small.
	bufferBytes = 4096
)

// A crowd is --clients clients of the first endpoint, each with its own connection, a lease and ten watches of quiet
// prefixes. A tenth log in with a password, and the others with the certificate, which must be root's.
// The caller restarts that member when the window begins. The second endpoint serves a bystander.
type crowd struct {
	*load
	sharedTLS *tls.Config
	// By the version of the key: the clients that still wait for it.
	awaited      [2]sync.WaitGroup
	renewed      sync.WaitGroup
	isServed     atomic.Bool
	endedWatches atomic.Int64
	lostLeases   atomic.Int64
}

func (l *load) prepareCrowd(background context.Context) (window func() error, err error) {
	ctx, fail := context.WithCancelCause(background)
	time.AfterFunc(l.duration, func() { fail(context.DeadlineExceeded) })
	c := &crowd{load: l}
	if err := c.loadCertificate(); err != nil {
		return nil, err
	}
	if err := c.addUsers(ctx); err != nil {
		return nil, err
	}
	if err := inParallel(ctx, joiningAtOnce, l.clients, func(_ context.Context, n int) error { return c.join(ctx, n) }); err != nil {
		return nil, err
	}
	if err := l.putEach(ctx, changesOfClient*l.clients, func(n int) string { return l.keyAt(n % l.keys) }); err != nil {
		return nil, err
	}
	runtime.GC() // which would otherwise take seconds from the members in some rounds
	stopBystander, err := l.startBystander(ctx, fail)
	return func() error { return c.awaitReturn(ctx, stopBystander) }, err
}

// loadCertificate reads it once, and not for each handshake.
func (c *crowd) loadCertificate() (err error) {
	if c.sharedTLS, err = c.tls.ClientConfig(); err != nil {
		return err
	}
	own, err := tls.LoadX509KeyPair(c.tls.CertFile, c.tls.KeyFile)
	c.sharedTLS.GetClientCertificate = func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return &own, nil }
	return err
}

func (c *crowd) addUsers(ctx context.Context) error {
	var errs []error
	note := func(_ any, err error) { errs = append(errs, err) }
	admin := c.conns[1]
	note(admin.UserAdd(ctx, "root", crowdPassword))
	note(admin.UserGrantRole(ctx, "root", "root"))
	note(admin.RoleAdd(ctx, "reader"))
	note(admin.RoleGrantPermission(ctx, "reader", "quiet/", "quiet0", clientv3.PermissionType(clientv3.PermRead)))
	for i := range crowdUsers {
		note(admin.UserAdd(ctx, fmt.Sprint("user", i), crowdPassword))
		note(admin.UserGrantRole(ctx, fmt.Sprint("user", i), "reader"))
	}
	note(admin.AuthEnable(ctx))
	return errors.Join(errs...)
}

func quietPrefix(number int) string {
	return fmt.Sprintf("quiet/%d/", number%crowdPrefixes)
}

func (c *crowd) join(ctx context.Context, number int) error {
	config := clientv3.Config{Endpoints: c.endpoints[:1], TLS: c.sharedTLS, DialTimeout: c.timeout, Context: ctx, Logger: zap.NewNop()}
	config.DialOptions = []grpc.DialOption{grpc.WithReadBufferSize(bufferBytes), grpc.WithWriteBufferSize(bufferBytes)}
	if user := number * 10 * crowdUsers / c.clients; user < crowdUsers {
		config.Username, config.Password = fmt.Sprint("user", user), crowdPassword
	}
	conn, err := clientv3.New(config)
	if err != nil {
		return err
	}
	lease, err := conn.Grant(ctx, leaseSeconds)
	if err != nil {
		return err
	}
	renewals, err := conn.KeepAlive(ctx, lease.ID)
	if err != nil {
		return err
	}
	c.renewed.Go(func() { c.awaitRenewal(renewals) })
	watches := make([]clientv3.WatchChan, crowdWatches)
	for i := range watches {
		watches[i] = conn.Watch(ctx, quietPrefix(number*crowdWatches+i), clientv3.WithPrefix())
	}
	c.awaited[0].Add(1)
	c.awaited[1].Add(1)
	go c.receive(watches)
	return nil
}

// awaitRenewal waits for the proof that the lease has survived.
func (c *crowd) awaitRenewal(renewals <-chan *clientv3.LeaseKeepAliveResponse) {
	for range renewals {
		if c.isServed.Load() {
			return
		}
	}
	c.lostLeases.Add(1)
}

// receive expects the change that the watcher was away for, and then one more.
func (c *crowd) receive(watches []clientv3.WatchChan) {
	for i := range c.awaited {
		for _, watch := range watches {
			if events := (<-watch).Events; len(events) == 0 {
				c.endedWatches.Add(int64(i)) // once, although it stays closed
			} else if len(events) > 1 || events[0].Kv.Version != int64(i+1) {
				c.tally.failed(fmt.Errorf("a watcher got %v (expected: version %d)", events, i+1))
			}
		}
		c.awaited[i].Done()
	}
}

func (l *load) putEach(ctx context.Context, count int, key func(int) string) error {
	return inParallel(ctx, 100, count, func(ctx context.Context, number int) error {
		_, err := l.conns[1].Put(ctx, key(number), l.newValue())
		return err
	})
}

func (c *crowd) awaitReturn(ctx context.Context, stopBystander func() error) error {
	begin := time.Now()
	c.awaited[0].Wait()
	c.figures["served_seconds"] = time.Since(begin).Seconds()
	c.isServed.Store(true)
	if err := stopBystander(); err != nil {
		return err
	}
	if err := c.putEach(ctx, crowdPrefixes, quietPrefix); err != nil {
		return err
	}
	c.awaited[1].Wait()
	c.renewed.Wait()
	c.figures["ended_watches"], c.figures["lost_leases"] = float64(c.endedWatches.Load()), float64(c.lostLeases.Load())
	return context.Cause(ctx)
}
