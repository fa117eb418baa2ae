package dev.akkad.member.membership.autopilot;

import dev.akkad.machine.Machine;
import dev.akkad.member.client.Member;
import dev.akkad.member.client.MemberAccess;
import dev.akkad.member.client.auth.Credentials;
import dev.akkad.member.consensus.state.RaftState;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.peer.state.PeerState;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import org.jspecify.annotations.Nullable;

/** What the rules see and act through. Thread-safe. */
public record RuleContext(
        MemberEnvironment env, RaftState raftState, MachineState machineState, PeerState peerState, Member node) {
    /** With the cluster's own permissions. */
    MemberAccess member() {
        return node.as(Credentials.SELF);
    }

    long self() {
        return env.settings().memberId();
    }

    long nowMillis() {
        return env.clock().monotonicMillis();
    }

    /** Null until the member's state is whole. */
    @Nullable
    Machine machine() {
        return node.startup().isWhole() ? machineState.machine() : null;
    }

    void step(String rule, String text) {
        env.meters().autopilot().step(env.clock().wallMillis(), rule, text);
    }

    void waiting(String rule, String reason) {
        env.meters().autopilot().waiting(env.clock().wallMillis(), rule, reason);
    }
}
