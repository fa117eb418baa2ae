package dev.akkad.sim.engine;

import dev.akkad.member.HostedMember;
import dev.akkad.member.runtime.environment.MemberPorts;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.member.runtime.system.RequestIds;
import dev.akkad.member.runtime.system.SystemClock;
import dev.akkad.store.journal.JournalLog;
import java.io.Closeable;
import java.io.IOException;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/** Where a member keeps its data while incarnations come and go. */
interface Volume {
    /** Opens it for one incarnation; the previous one has closed it. */
    Opened open() throws IOException;

    /** One incarnation's member, with its ports to the volume. */
    record Opened(
            HostedMember hosted,
            JournalLog journal,
            MemberPorts.Incoming incoming,
            MemberPorts.StoreSource stores,
            MemberPorts.Upkeep upkeep,
            Closeable release) {}

    /** A member that has not started yet, on the real clock. */
    static HostedMember host(MemberSettings settings, BooleanSupplier isSpaceLow) {
        SystemClock clock = new SystemClock();
        return new HostedMember(
                settings,
                isSpaceLow,
                clock,
                new RequestIds(settings.memberId(), clock.wallMillis()),
                new SplittableRandom(settings.memberId() ^ clock.monotonicNanos()));
    }
}
