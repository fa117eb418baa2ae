package main

import (
	"fmt"
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/server/v3/etcdserver/api/v3election/v3electionpb"
	"go.etcd.io/etcd/server/v3/etcdserver/api/v3lock/v3lockpb"
	"google.golang.org/protobuf/proto"
)

const (
	rangeCall      = pb.KV_Range_FullMethodName
	putCall        = pb.KV_Put_FullMethodName
	deleteCall     = pb.KV_DeleteRange_FullMethodName
	txnCall        = pb.KV_Txn_FullMethodName
	compactCall    = pb.KV_Compact_FullMethodName
	grantCall      = pb.Lease_LeaseGrant_FullMethodName
	revokeCall     = pb.Lease_LeaseRevoke_FullMethodName
	timeToLiveCall = pb.Lease_LeaseTimeToLive_FullMethodName
	leasesCall     = pb.Lease_LeaseLeases_FullMethodName
	lockCall       = v3lockpb.Lock_Lock_FullMethodName
	unlockCall     = v3lockpb.Lock_Unlock_FullMethodName
	campaignCall   = v3electionpb.Election_Campaign_FullMethodName
	leaderCall     = v3electionpb.Election_Leader_FullMethodName
	membersCall    = pb.Cluster_MemberList_FullMethodName
	statusCall     = pb.Maintenance_Status_FullMethodName
	alarmCall      = pb.Maintenance_Alarm_FullMethodName
	hashCall       = pb.Maintenance_HashKV_FullMethodName
	defragmentCall = pb.Maintenance_Defragment_FullMethodName
)

var gatewayPaths = map[string]string{
	rangeCall: "/v3/kv/range", putCall: "/v3/kv/put", deleteCall: "/v3/kv/deleterange", txnCall: "/v3/kv/txn",
	compactCall: "/v3/kv/compaction", grantCall: "/v3/lease/grant", revokeCall: "/v3/lease/revoke",
	timeToLiveCall: "/v3/lease/timetolive", leasesCall: "/v3/lease/leases", lockCall: "/v3/lock/lock",
	unlockCall: "/v3/lock/unlock", campaignCall: "/v3/election/campaign", leaderCall: "/v3/election/leader",
	membersCall: "/v3/cluster/member/list", statusCall: "/v3/maintenance/status", alarmCall: "/v3/maintenance/alarm",
	hashCall: "/v3/maintenance/hashkv", defragmentCall: "/v3/maintenance/defragment",
}

// largeValues is how many values of a megabyte a feature moves.
const largeValues = 20

// smallCalls is how often a feature repeats a call that concerns few keys.
func (t *tour) smallCalls() int {
	return max(1, t.keys/20)
}

// calls are the features with one response for each request, which both interfaces have.
func (t *tour) calls() []feature {
	return slices.Concat(t.reads(), t.writes(), t.leases(), t.upkeep())
}

func (t *tour) reads() []feature {
	small := t.smallCalls()
	get := func(n int) proto.Message { return &pb.RangeRequest{Key: tourKey(n)} }
	list := func(name string, request *pb.RangeRequest) feature {
		request.Key, request.RangeEnd = []byte(tourPrefix), []byte(tourEnd)
		return feature{name, t.withKeys, t.oneByOne(3, rangeCall, always(request))}
	}
	return []feature{
		{"get", t.withKeys, t.repeat(small, rangeCall, get)},
		{"get, one by one", t.withKeys, t.oneByOne(max(1, small/4), rangeCall, get)},
		{"get, serializable", t.withKeys, t.repeat(small, rangeCall, func(n int) proto.Message {
			return &pb.RangeRequest{Key: tourKey(n), Serializable: true}
		})},
		{"list 20 keys of a folder", t.withKeys, t.repeat(small, rangeCall, func(n int) proto.Message {
			folder := fmt.Sprintf("%steam-%02d", tourPrefix, n%100)
			return &pb.RangeRequest{Key: []byte(folder + "/"), RangeEnd: []byte(folder + "0"), Limit: 20}
		})},
		list("list all keys", &pb.RangeRequest{}),
		list("list all keys, without values", &pb.RangeRequest{KeysOnly: true}),
		list("list all keys, backwards", &pb.RangeRequest{SortOrder: pb.RangeRequest_DESCEND}),
		list("list all keys, by revision", &pb.RangeRequest{SortOrder: pb.RangeRequest_ASCEND, SortTarget: pb.RangeRequest_MOD}),
		list("list all keys, by value", &pb.RangeRequest{SortOrder: pb.RangeRequest_ASCEND, SortTarget: pb.RangeRequest_VALUE}),
		list("list the newest key", &pb.RangeRequest{SortOrder: pb.RangeRequest_DESCEND, SortTarget: pb.RangeRequest_CREATE, Limit: 1}),
		list("list by a filter that passes no key", &pb.RangeRequest{MaxModRevision: 1}),
		list("count all keys", &pb.RangeRequest{CountOnly: true}),
		{"list all keys, at an old revision", t.withHistory, t.oneByOne(3, rangeCall, func(int) proto.Message {
			return &pb.RangeRequest{Key: []byte(tourPrefix), RangeEnd: []byte(tourEnd), Revision: t.mark}
		})},
		{"get a megabyte", t.withLargeValues(largeValues), t.oneByOne(largeValues, rangeCall, get)},
	}
}

func (t *tour) writes() []feature {
	small := t.smallCalls()
	put := func(n int) proto.Message { return t.putOf(n, 0) }
	deleteAll := func(previous bool) step {
		return t.oneByOne(1, deleteCall, always(&pb.DeleteRangeRequest{Key: []byte(tourPrefix), RangeEnd: []byte(tourEnd), PrevKv: previous}))
	}
	return []feature{
		{"put", t.withNothing, t.repeat(small, putCall, put)},
		{"put, one by one", t.withNothing, t.oneByOne(max(1, small/4), putCall, put)},
		{"put a megabyte", t.withNothing, t.oneByOne(largeValues, putCall, func(n int) proto.Message { return t.largePutOf(n) })},
		{"put, with the previous value", t.withOwnKeys, t.repeat(small, putCall, func(n int) proto.Message {
			return &pb.PutRequest{Key: tourKey(n), Value: []byte(t.newValue()), PrevKv: true}
		})},
		{"transaction that compares and puts", t.withNothing, t.repeat(small, txnCall, func(n int) proto.Message {
			txn := t.putsFrom(n, n+1, 0)
			txn.Compare = []*pb.Compare{{Key: tourKey(n), Target: pb.Compare_MOD, TargetUnion: &pb.Compare_ModRevision{}}}
			return txn
		})},
		{"transaction of 128 puts", t.withNothing, t.repeat(max(1, t.keys/txnOpsMax/4), txnCall, func(n int) proto.Message {
			return t.putsFrom(n*txnOpsMax, (n+1)*txnOpsMax, 0)
		})},
		{"transaction that compares all keys", t.withKeys, t.oneByOne(3, txnCall, always(&pb.TxnRequest{Compare: []*pb.Compare{{
			Key: []byte(tourPrefix), RangeEnd: []byte(tourEnd), Result: pb.Compare_GREATER, TargetUnion: &pb.Compare_Version{},
		}}}))},
		{"delete", t.withOwnKeys, t.repeat(small, deleteCall, func(n int) proto.Message { return &pb.DeleteRangeRequest{Key: tourKey(n)} })},
		{"delete all keys", t.withOwnKeys, deleteAll(false)},
		{"delete all keys, with the previous values", t.withOwnKeys, deleteAll(true)},
	}
}

func (t *tour) leases() []feature {
	small := t.smallCalls()
	name := func(n int) []byte { return fmt.Appendf(nil, "%sleader-%d", tourPrefix, n) }
	lock := t.repeat(small, lockCall, func(n int) proto.Message { return &v3lockpb.LockRequest{Name: name(n), Lease: 1} })
	campaign := t.repeat(small, campaignCall, func(n int) proto.Message {
		return &v3electionpb.CampaignRequest{Name: name(n), Lease: 1, Value: tourKey(n)}
	})
	return []feature{
		{"lease grant", t.withNothing, t.repeat(small, grantCall, always(&pb.LeaseGrantRequest{TTL: tourLeaseSeconds}))},
		{"lease revoke", t.withLeases(small), t.repeat(small, revokeCall, func(n int) proto.Message {
			return &pb.LeaseRevokeRequest{ID: int64(n + 1)}
		})},
		{"lease time to live", t.withLeases(1), t.repeat(small, timeToLiveCall, always(&pb.LeaseTimeToLiveRequest{ID: 1}))},
		{"lease list", t.withLeases(small), t.oneByOne(20, leasesCall, always(&pb.LeaseLeasesRequest{}))},
		{"put, with a lease", t.withLeases(1), t.repeat(small, putCall, func(n int) proto.Message { return t.putOf(n, 1) })},
		{"lease of all keys, list them", t.withLeasedKeys, t.oneByOne(3, timeToLiveCall, always(&pb.LeaseTimeToLiveRequest{ID: 1, Keys: true}))},
		{"lease of all keys, revoke it", t.withLeasedKeys, t.oneByOne(1, revokeCall, always(&pb.LeaseRevokeRequest{ID: 1}))},
		{"lock", t.withLeases(1), lock},
		{"unlock", steps(t.withLeases(1), lock), t.repeat(small, unlockCall, func(n int) proto.Message {
			return &v3lockpb.UnlockRequest{Key: append(name(n), "/1"...)}
		})},
		{"election, campaign", t.withLeases(1), campaign},
		{"election, ask for the leader", steps(t.withLeases(1), campaign), t.repeat(small, leaderCall, func(n int) proto.Message {
			return &v3electionpb.LeaderRequest{Name: name(n)}
		})},
	}
}

func (t *tour) upkeep() []feature {
	small := t.smallCalls()
	return []feature{
		{"member list", nil, t.repeat(small, membersCall, always(&pb.MemberListRequest{Linearizable: true}))},
		{"status", nil, t.repeat(small, statusCall, always(&pb.StatusRequest{}))},
		{"alarm list", nil, t.repeat(small, alarmCall, always(&pb.AlarmRequest{}))},
		{"hash", t.withKeys, t.oneByOne(3, hashCall, always(&pb.HashKVRequest{}))},
		{"defragment", t.withKeys, t.oneByOne(1, defragmentCall, always(&pb.DefragmentRequest{}))},
		{"compact", steps(t.withHistory, t.noteRevision), t.oneByOne(1, compactCall, func(int) proto.Message {
			return &pb.CompactionRequest{Revision: t.mark, Physical: true}
		})},
	}
}
