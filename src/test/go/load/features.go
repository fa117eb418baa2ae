package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"golang.org/x/sys/unix"
	"google.golang.org/grpc"
	"google.golang.org/grpc/metadata"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"
)

// A feature is one piece of work. Only `timed` is measured, and it finds the store as `before` has left it.
type feature struct {
	name          string
	before, timed step
}

const (
	// A feature with its preparation may take so many times --timeout.
	featureTimeouts = 10
	// A member is at rest when it has used less than a tenth of a processor for longer than etcd gathers writes.
	restWindow  = 120 * time.Millisecond
	restWaitMax = 10 * time.Second
)

type step func(ctx context.Context) error

func steps(all ...step) step {
	return func(ctx context.Context) error {
		for _, each := range all {
			if err := each(ctx); err != nil {
				return err
			}
		}
		return nil
	}
}

// A tour times all features through one interface of a lone member.
type tour struct {
	*load
	via  string
	send func(ctx context.Context, method string, request proto.Message) error
	// mark is a revision that a feature's preparation has noted.
	mark int64
	// stocked says that the store is as withKeys has left it.
	stocked bool
	// token is root's while authentication is on.
	token    string
	isAuthOn bool
	// toolTime is the processor time of the programs that the current feature has run.
	toolTime time.Duration
}

// timeFeatures reports each feature's duration, and the processor time that it costs the member and its tools.
func (l *load) timeFeatures(ctx context.Context) error {
	wanted, err := regexp.Compile(l.only)
	if err != nil {
		return fmt.Errorf("--only: %w", err)
	}
	rpc := &tour{load: l, via: "gRPC"}
	gateway := &tour{load: l, via: "gateway", send: l.sendByGateway}
	tools := &tour{load: l, via: "command line"}
	rpc.send, tools.send = rpc.sendByGrpc, tools.sendByGrpc
	return steps(
		l.requireSpareMember,
		rpc.visit(wanted, rpc.calls(), rpc.streams(), rpc.accounts()),
		gateway.visit(wanted, gateway.calls(), gateway.pages()),
		tools.visit(wanted, tools.commands()),
		rpc.withNothing)(ctx)
}

func (t *tour) visit(wanted *regexp.Regexp, lists ...[]feature) step {
	var all []step
	for _, list := range lists {
		for _, f := range list {
			if name := t.via + ": " + f.name; wanted.MatchString(name) {
				all = append(all, func(ctx context.Context) error {
					if err := t.measureFeature(ctx, name, f); err != nil {
						return fmt.Errorf("%s: %w", name, err)
					}
					return nil
				})
			}
		}
	}
	return steps(all...)
}

func (t *tour) measureFeature(ctx context.Context, name string, f feature) (err error) {
	// A feature's streams end with it.
	ctx, cancel := context.WithTimeout(ctx, featureTimeouts*t.timeout)
	defer cancel()
	defer func() { err = errors.Join(err, t.endAuthentication(context.WithoutCancel(ctx))) }()
	if f.before != nil {
		if err := f.before(ctx); err != nil {
			return err
		}
	}
	spent, err := t.processorTimeAtRest(ctx)
	if err != nil {
		return err
	}
	t.toolTime = 0
	begin := time.Now()
	if err := f.timed(ctx); err != nil {
		return err
	}
	t.figures[name+", ms"] = millis(time.Since(begin))
	now, err := t.processorTimeAtRest(ctx)
	t.figures[name+", processor ms"] = millis(now - spent + t.toolTime)
	t.tally.succeededUntimed(1)
	return err
}

// processorTimeAtRest lets the member finish what it has put off, so that this counts for the feature that caused it.
func (t *tour) processorTimeAtRest(ctx context.Context) (time.Duration, error) {
	// akkad gathers its store's writes for a second, unless an alarm may have changed.
	disarm := &pb.AlarmRequest{Action: pb.AlarmRequest_DEACTIVATE, MemberID: 1, Alarm: pb.AlarmType_NOSPACE}
	if err := t.sendByGrpc(ctx, alarmCall, disarm); err != nil {
		return 0, err
	}
	now, err := processorTimeOf(t.pid)
	for begin := time.Now(); err == nil && time.Since(begin) < restWaitMax; {
		before := now
		time.Sleep(restWindow)
		if now, err = processorTimeOf(t.pid); now-before < restWindow/10 {
			break
		}
	}
	return now, err
}

// processorTimeOf reads the clock that clock_getcpuclockid names. Unlike /proc, it counts nanoseconds.
func processorTimeOf(pid int) (time.Duration, error) {
	var now unix.Timespec
	err := unix.ClockGettime(int32(^pid<<3|2), &now)
	return time.Duration(now.Nano()), err
}

// sendByGrpc does not decode the response, which would cost the client more than it costs the member.
func (t *tour) sendByGrpc(ctx context.Context, method string, request proto.Message) error {
	if t.token != "" {
		ctx = metadata.AppendToOutgoingContext(ctx, rpctypes.TokenFieldNameGRPC, t.token)
	}
	return t.rpc().Invoke(ctx, method, request, &emptypb.Empty{}, grpc.MaxCallRecvMsgSize(responseBytesMax))
}

const responseBytesMax = 1 << 30

func (l *load) rpc() *grpc.ClientConn {
	return l.conns[0].ActiveConnection()
}

func (l *load) sendByGateway(ctx context.Context, method string, request proto.Message) error {
	body, err := l.openByGateway(ctx, gatewayPaths[method], request)
	if err != nil {
		return err
	}
	defer body.Close()
	_, err = io.Copy(io.Discard, body)
	return err
}

func (l *load) openByGateway(ctx context.Context, path string, request proto.Message) (io.ReadCloser, error) {
	text, err := protojson.Marshal(request)
	if err != nil {
		return nil, err
	}
	return l.webs[0].open(ctx, "POST", path, "application/json", text)
}

// repeat makes so many calls, with up to --clients in flight.
func (t *tour) repeat(calls int, method string, request func(n int) proto.Message) step {
	return t.inFlight(t.clients, calls, method, request)
}

// oneByOne makes each call after the last has been answered.
func (t *tour) oneByOne(calls int, method string, request func(n int) proto.Message) step {
	return t.inFlight(1, calls, method, request)
}

func (t *tour) inFlight(clients, calls int, method string, request func(n int) proto.Message) step {
	return func(ctx context.Context) error {
		return inParallel(ctx, clients, calls, func(ctx context.Context, n int) error {
			return t.send(ctx, method, request(n))
		})
	}
}

func always(request proto.Message) func(int) proto.Message {
	return func(int) proto.Message { return request }
}

func (t *tour) noteRevision(ctx context.Context) error {
	status, err := pb.NewMaintenanceClient(t.rpc()).Status(ctx, &pb.StatusRequest{})
	t.mark = status.GetHeader().GetRevision()
	return err
}
