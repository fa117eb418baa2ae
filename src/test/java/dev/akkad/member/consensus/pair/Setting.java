package dev.akkad.member.consensus.pair;

import dev.akkad.base.Bytes;
import dev.akkad.member.consensus.pair.PairReport.Claim;
import dev.akkad.member.consensus.witness.WitnessClient;
import dev.akkad.member.health.verdict.PairStatus.Obstacle;
import dev.akkad.member.health.verdict.PairStatus.Takeover;
import dev.akkad.member.membership.recovery.Notes.Token;
import dev.akkad.raft.ConfigChange;
import dev.akkad.raft.Membership;
import dev.akkad.raft.PairView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Member 1 follows member 2 in a healthy pair, until a test changes some of that. */
final class Setting {
    static final Takeover TAKEOVER = new Takeover(1000, 40);
    static final Membership TWO = Membership.ofVoters(List.of(1L, 2L));
    static final Membership PAIRED = after(TWO, ConfigChange.Type.WITNESS, 7);

    long self = 1;
    long leader = 2;
    Membership membership = PAIRED;
    boolean mayClaim = true;
    boolean isConfirmed = true;
    boolean awaitsStartCheck;
    boolean hearsPeer = true;
    boolean isPeerLeaving;
    double outage;
    double now = 100;
    Outage.LastRole lastRole = Outage.LastRole.FOLLOWER;
    boolean isLeaving;
    boolean isPeerAlone;
    long peerChangeLead;
    long peerCommitted = 9;
    Claim peerClaim = Claim.NONE;
    Optional<WitnessClient.Owner> owner = Optional.empty();
    boolean seesPeer = true;
    Optional<PairReport.Sharing> peerSharing = Optional.of(new PairReport.Sharing(new Token(7, 22), 11));
    boolean peerAwaitsRedial;
    Fitness fitness = Fitness.FIT;
    Claim claim = Claim.NONE;
    Facts.Belonging belonging = Facts.Belonging.MEMBER;

    @Nullable
    Obstacle access;

    @Nullable
    Obstacle peerAccess;

    Setting losePeer() {
        hearsPeer = false;
        leader = 0;
        outage = 2;
        return this;
    }

    Facts facts() {
        OptionalLong none = OptionalLong.empty();
        long change = membership.witness().changeIndex();
        PairReport own = new PairReport(
                1,
                change,
                9,
                false,
                isLeaving,
                fitness,
                claim,
                Optional.ofNullable(access),
                PairReport.Race.NONE,
                "",
                Optional.of(new PairReport.Sharing(new Token(7, 11), 22)),
                false);
        PairReport peer = new PairReport(
                1,
                change + peerChangeLead,
                peerCommitted,
                isPeerAlone,
                isPeerLeaving,
                Fitness.FIT,
                peerClaim,
                Optional.ofNullable(peerAccess),
                PairReport.Race.NONE,
                "",
                peerSharing,
                peerAwaitsRedial);
        return new Facts(
                now,
                new PairView(
                        self,
                        membership,
                        mayClaim,
                        isConfirmed,
                        awaitsStartCheck,
                        false,
                        leader,
                        none,
                        9,
                        9,
                        9,
                        0,
                        none,
                        Bytes.EMPTY,
                        true),
                own,
                hearsPeer ? Map.of(2L, new Facts.Heard(peer, now)) : Map.of(),
                belonging,
                new Check(own.access(), owner, ""),
                seesPeer,
                new Outage(lastRole, now - outage, 9, now));
    }

    static Membership without(long absent) {
        return PAIRED.after(new ConfigChange(ConfigChange.Type.ALONE, absent, TAKEOVER.encode()), 9);
    }

    static Membership after(Membership before, ConfigChange.Type type, long id) {
        return before.after(
                new ConfigChange(type, id, Bytes.EMPTY), before.witness().changeIndex() + 1);
    }
}
