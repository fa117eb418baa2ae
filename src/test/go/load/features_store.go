package main

import (
	"context"
	"errors"
	"fmt"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// These are the states in which features find the store.

const (
	tourPrefix = "tour/"
	tourEnd    = "tour0"
	txnOpsMax  = 128
	largeBytes = 1_000_000
	// Leases outlast a tour, and their ids begin at 1.
	tourLeaseSeconds = 3600
)

// tourKey spreads neighbouring numbers over a hundred folders, so that the order of the keys is not that of the writes.
func tourKey(n int) []byte {
	return fmt.Appendf(nil, "%steam-%02d/service/instance-%07d", tourPrefix, n*37%100, n)
}

func (t *tour) putOf(n int, lease int64) *pb.PutRequest {
	return &pb.PutRequest{Key: tourKey(n), Value: []byte(t.newValue()), Lease: lease}
}

func (t *tour) largePutOf(n int) *pb.PutRequest {
	return &pb.PutRequest{Key: tourKey(n), Value: []byte(t.pool[n*largeBytes:][:largeBytes])}
}

func (t *tour) putsFrom(first, end int, lease int64) *pb.TxnRequest {
	txn := &pb.TxnRequest{}
	for n := first; n < end; n++ {
		txn.Success = append(txn.Success, &pb.RequestOp{Request: &pb.RequestOp_RequestPut{RequestPut: t.putOf(n, lease)}})
	}
	return txn
}

// requireSpareMember refuses a store that may be in use, because a tour revokes all leases and compacts all history.
func (l *load) requireSpareMember(ctx context.Context) error {
	conn := l.conns[0]
	members, membersErr := conn.MemberList(ctx)
	users, usersErr := conn.UserList(ctx)
	all, allErr := conn.Get(ctx, "", clientv3.WithPrefix(), clientv3.WithCountOnly())
	own, ownErr := conn.Get(ctx, tourPrefix, clientv3.WithPrefix(), clientv3.WithCountOnly())
	leases, leasesErr := conn.Leases(ctx)
	if err := errors.Join(membersErr, usersErr, allErr, ownErr, leasesErr); err != nil {
		return err
	}
	if len(members.Members) > 1 || len(users.Users) > 0 || len(leases.Leases) > 0 || all.Count > own.Count {
		return errors.New("features needs a lone member without users and leases, and without keys outside " + tourPrefix)
	}
	return nil
}

// withNothing leaves no key, no lease and no history.
func (t *tour) withNothing(ctx context.Context) error {
	t.stocked = false
	conn := t.conns[0]
	leases, err := conn.Leases(ctx)
	if err != nil {
		return err
	}
	err = inParallel(ctx, t.clients, len(leases.Leases), func(ctx context.Context, n int) error {
		_, err := conn.Revoke(ctx, leases.Leases[n].ID)
		return err
	})
	if err != nil {
		return err
	}
	deleted, err := conn.Delete(ctx, tourPrefix, clientv3.WithPrefix())
	if err != nil {
		return err
	}
	_, err = conn.Compact(ctx, deleted.Header.Revision, clientv3.WithCompactPhysical())
	if errors.Is(err, rpctypes.ErrCompacted) {
		return nil
	}
	return err
}

func (t *tour) putKeys(count int, lease int64) step {
	return func(ctx context.Context) error {
		t.stocked = false
		return inParallel(ctx, 4, (count+txnOpsMax-1)/txnOpsMax, func(ctx context.Context, n int) error {
			return t.sendByGrpc(ctx, pb.KV_Txn_FullMethodName, t.putsFrom(n*txnOpsMax, min(count, (n+1)*txnOpsMax), lease))
		})
	}
}

// withKeys leaves --keys keys, each written once. Features that only read them share them.
func (t *tour) withKeys(ctx context.Context) error {
	if t.stocked {
		return nil
	}
	err := steps(t.withNothing, t.putKeys(t.keys, 0))(ctx)
	t.stocked = err == nil
	return err
}

// withKeysToCopy also leaves no free page, which would lengthen etcd's snapshot.
func (t *tour) withKeysToCopy(ctx context.Context) error {
	return steps(t.withKeys, t.defragment)(ctx)
}

// withOwnKeys is for a feature that changes them.
func (t *tour) withOwnKeys(ctx context.Context) error {
	err := t.withKeys(ctx)
	t.stocked = false
	return err
}

// withHistory leaves --keys keys that were overwritten after the revision in `mark`.
func (t *tour) withHistory(ctx context.Context) error {
	return steps(t.withKeys, t.noteRevision, t.putKeys(t.keys, 0))(ctx)
}

func (t *tour) withLeases(count int) step {
	return steps(t.withNothing, func(ctx context.Context) error {
		return inParallel(ctx, t.clients, count, func(ctx context.Context, n int) error {
			return t.sendByGrpc(ctx, pb.Lease_LeaseGrant_FullMethodName, &pb.LeaseGrantRequest{ID: int64(n + 1), TTL: tourLeaseSeconds})
		})
	})
}

// withLeasedKeys attaches --keys keys to the lease 1.
func (t *tour) withLeasedKeys(ctx context.Context) error {
	return steps(t.withLeases(1), t.putKeys(t.keys, 1))(ctx)
}

func (t *tour) withLargeValues(count int) step {
	return steps(t.withNothing, func(ctx context.Context) error {
		return inParallel(ctx, 1, count, func(ctx context.Context, n int) error {
			return t.sendByGrpc(ctx, pb.KV_Put_FullMethodName, t.largePutOf(n))
		})
	})
}
