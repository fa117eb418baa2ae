package dev.akkad.sim.world;

import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.runtime.environment.MemberPorts;
import java.util.List;

/** Gossip decides nothing, and is not simulated. */
public final class NoGossip implements MemberPorts.ClusterView {
    @Override
    public void leaderChanged(long leader, boolean selfLeads) {}

    @Override
    public void membersChanged(List<MemberRecord> members) {}
}
