package main

import (
	"context"
	"errors"

	"go.etcd.io/etcd/api/v3/authpb"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/protobuf/proto"
)

const tourRole = "tour"

var rootLogin = &pb.AuthenticateRequest{Name: "root", Password: "tour"}

// accounts are the features of authentication. It is turned off again after each.
func (t *tour) accounts() []feature {
	grant := t.repeat(max(1, t.smallCalls()/5), pb.Auth_RoleGrantPermission_FullMethodName, func(n int) proto.Message {
		return &pb.AuthRoleGrantPermissionRequest{Name: tourRole, Perm: &authpb.Permission{Key: tourKey(n)}}
	})
	return []feature{
		{"role, grant a permission", t.withNewRole, grant},
		{"role, get", steps(t.withNewRole, grant),
			t.oneByOne(50, pb.Auth_RoleGet_FullMethodName, always(&pb.AuthRoleGetRequest{Role: tourRole}))},
		// akkad remembers a password that it has just verified, and etcd does not.
		{"login, repeated", t.withToken, t.oneByOne(3, pb.Auth_Authenticate_FullMethodName, always(rootLogin))},
		{"put, with a token", steps(t.withNothing, t.withToken),
			t.repeat(t.smallCalls(), putCall, func(n int) proto.Message { return t.putOf(n, 0) })},
	}
}

func (t *tour) withNewRole(ctx context.Context) error {
	if _, err := t.conns[0].RoleDelete(ctx, tourRole); err != nil && !errors.Is(err, rpctypes.ErrRoleNotFound) {
		return err
	}
	_, err := t.conns[0].RoleAdd(ctx, tourRole)
	return err
}

// withToken turns authentication on, and logs in as root.
func (t *tour) withToken(ctx context.Context) error {
	conn := t.conns[0]
	if _, err := conn.UserAdd(ctx, rootLogin.Name, rootLogin.Password); err != nil {
		return err
	}
	if _, err := conn.UserGrantRole(ctx, rootLogin.Name, "root"); err != nil {
		return err
	}
	if _, err := conn.AuthEnable(ctx); err != nil {
		return err
	}
	t.isAuthOn = true
	return t.logIn(ctx)
}

func (t *tour) logIn(ctx context.Context) error {
	answer, err := pb.NewAuthClient(t.rpc()).Authenticate(ctx, rootLogin)
	t.token = answer.GetToken()
	return err
}

// endAuthentication undoes withToken, if that has run.
func (t *tour) endAuthentication(ctx context.Context) error {
	if !t.isAuthOn {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, t.timeout)
	defer cancel()
	if err := t.logIn(ctx); err != nil {
		return err
	}
	if err := t.sendByGrpc(ctx, pb.Auth_AuthDisable_FullMethodName, &pb.AuthDisableRequest{}); err != nil {
		return err
	}
	t.token, t.isAuthOn = "", false
	_, err := t.conns[0].UserDelete(ctx, rootLogin.Name)
	return err
}
