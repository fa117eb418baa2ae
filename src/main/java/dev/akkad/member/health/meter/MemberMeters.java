package dev.akkad.member.health.meter;

/**
 * All meters of one member, by subject. Created once; outlives every actor.
 *
 * @param pauses recent stalls, to explain slow requests
 */
public record MemberMeters(
        KeyMeters keys,
        ReadMeters reads,
        LeaseMeters leases,
        WatchMeters watches,
        RaftMeters raft,
        StoreMeters store,
        PeerMeters peers,
        PortMeters ports,
        ActorMeters actors,
        AutopilotLog autopilot,
        Pauses pauses) {
    public MemberMeters() {
        this(
                new KeyMeters(),
                new ReadMeters(),
                new LeaseMeters(),
                new WatchMeters(),
                new RaftMeters(),
                new StoreMeters(),
                new PeerMeters(),
                new PortMeters(),
                new ActorMeters(),
                new AutopilotLog(),
                new Pauses());
    }
}
