package main

import (
	"context"
	"errors"

	"go.etcd.io/etcd/api/v3/authpb"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/protobuf/proto"
)

const (
	tourRole     = "tour"
	rootPassword = "tour"
)

// accounts are the features of authentication. Each leaves it off.
func (t *tour) accounts() []feature {
	grant := t.repeat(max(1, t.smallCalls()/5), pb.Auth_RoleGrantPermission_FullMethodName, func(n int) proto.Message {
		return &pb.AuthRoleGrantPermissionRequest{Name: tourRole, Perm: &authpb.Permission{Key: tourKey(n)}}
	})
	login := &pb.AuthenticateRequest{Name: "root", Password: rootPassword}
	return []feature{
		{"role, grant a permission", t.withNewRole, grant},
		{"role, get", steps(t.withNewRole, grant),
			t.oneByOne(50, pb.Auth_RoleGet_FullMethodName, always(&pb.AuthRoleGetRequest{Role: tourRole}))},
		{"login", t.withRoot, t.asRoot(login, t.oneByOne(3, pb.Auth_Authenticate_FullMethodName, always(login)))},
		{"put, with a token", steps(t.withNothing, t.withRoot),
			t.asRoot(login, t.repeat(4*t.smallCalls(), putCall, func(n int) proto.Message { return t.putOf(n, 0) }))},
	}
}

func (t *tour) withNewRole(ctx context.Context) error {
	if _, err := t.conns[0].RoleDelete(ctx, tourRole); err != nil && !errors.Is(err, rpctypes.ErrRoleNotFound) {
		return err
	}
	_, err := t.conns[0].RoleAdd(ctx, tourRole)
	return err
}

// withRoot turns authentication on.
func (t *tour) withRoot(ctx context.Context) error {
	conn := t.conns[0]
	if _, err := conn.UserAdd(ctx, "root", rootPassword); err != nil && !errors.Is(err, rpctypes.ErrUserAlreadyExist) {
		return err
	}
	if _, err := conn.UserGrantRole(ctx, "root", "root"); err != nil {
		return err
	}
	_, err := conn.AuthEnable(ctx)
	return err
}

// asRoot logs in, works with the token, and turns authentication off.
func (t *tour) asRoot(login *pb.AuthenticateRequest, work step) step {
	return func(ctx context.Context) error {
		auth := pb.NewAuthClient(t.rpc())
		answer, err := auth.Authenticate(ctx, login)
		if err != nil {
			return err
		}
		ctx = metadata.AppendToOutgoingContext(ctx, rpctypes.TokenFieldNameGRPC, answer.Token)
		if err := work(ctx); err != nil {
			return err
		}
		_, err = auth.AuthDisable(ctx, &pb.AuthDisableRequest{})
		return err
	}
}
