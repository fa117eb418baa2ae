package dev.akkad.sim.world;

import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.membership.join.JoinHandler;
import dev.akkad.member.membership.join.Pilot;
import dev.akkad.member.runtime.settings.JoinSecret;
import dev.akkad.member.runtime.supervision.ExitReason;
import dev.akkad.sim.loop.Host;
import dev.akkad.store.directory.Identity;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The {@link PilotHost} of a {@link SimMember}. It checks what the pilot does to the volume. */
public final class MemberPilot extends PilotHost {
    private static final JoinSecret SECRET = new JoinSecret("the secret of all members");

    private final SimMember member;
    private Volume volume;
    private boolean hasTakenPart;
    private boolean hasServed;

    MemberPilot(World world, SimMember member) {
        super(world, member.name(), member.id(), flagsOf(world, member));
        this.member = member;
        this.volume = new Volume(member.disk());
    }

    private static Pilot.Flags flagsOf(World world, SimMember member) {
        MemberRecord founder = world.founding().get(Math.toIntExact(member.id() - 1));
        return flags(world, founder.name(), founder.peerUrls(), Optional.of(SECRET));
    }

    @Override
    public Volume volume() {
        return volume;
    }

    @Override
    public @Nullable Host host() {
        return member.isUp() ? member.host() : super.host();
    }

    @Override
    public @Nullable JoinHandler handler() {
        return member.isUp() ? member.node().admissions() : super.handler();
    }

    @Override
    public void startMember(Map<String, Long> nonces) {
        hasServed = false;
        member.startProcess();
        member.node().admissions().connect(world.joins().transport(address(), member.host()), () -> false);
        member.node().admissions().founded(nonces);
    }

    @Override
    public void stopMember(Pilot.Task then) {
        later(Duration.ZERO, then); // a simulated member is gone as soon as it reports its end
    }

    @Override
    public void exitAsRemoved() {
        unsafe("exits as removed, but no operator has removed it");
    }

    /** The operator deletes the files that are in the way. */
    @Override
    public void gaveUp(IOException why) {
        if (!volume.hasFilesAside) {
            unsafe("gives up: " + why.getMessage());
        }
        world.tally().count("old files deleted by the operator");
        volume.hasFilesAside = false;
        member.crash();
        world.nemesis().restartLater(member);
    }

    @Override
    public void mark(String reason, long history) {
        if (world.consensus().membership().contains(volume.memberId)
                && !volume.isDamaged
                && !ChangedValues.isWrong(volume.disk)) {
            unsafe("gives up sound data: " + reason);
        }
        super.mark(reason, history);
    }

    @Override
    public void setAside() {
        if (world.consensus().membership().contains(volume.memberId)) {
            unsafe("sets its files aside before it is removed");
        }
        clear();
        volume.hasFilesAside = true;
        mount();
        took(Step.SET_ASIDE);
    }

    @Override
    public void assign(Optional<Identity> identity) {
        long id = identity.map(Identity::memberId).orElse(address());
        if (volume.spareBytes < Volume.AMPLE_BYTES) {
            unsafe("begins a rebuild without room");
        }
        if (volume.isOfOtherFounding) {
            world.tally().count("members of a second founding");
        } else if (world.consensus().isWiped(id)) {
            unsafe("%s as member %x, whose disk was lost"
                    .formatted(identity.isEmpty() ? "founds a second cluster" : "joins", id));
        } else {
            identity.ifPresent(joined -> world.joins().took(id, member.name()));
            world.consensus().join(id, member.name());
        }
        world.network().sameHost(id, address());
        clear();
        volume.memberId = id;
        mount();
        member.answeredAt(world.revisions().last());
        took(identity.isEmpty() ? Step.FOUNDS : Step.JOINS);
    }

    /** Ends the process and replaces its volume. */
    public void replace(Volume next) {
        member.crash();
        release();
        volume = next;
        if (next.hasReturned) {
            hasTakenPart = true;
            world.consensus().returned(next.memberId);
        }
        mount();
    }

    private void clear() {
        release();
        volume.clear(member.newDisk());
    }

    private void release() {
        if (hasTakenPart) {
            world.consensus().wiped(volume.memberId);
        }
        hasTakenPart = false;
    }

    private void mount() {
        long id = volume.memberId == 0 ? address() : volume.memberId;
        member.mount(volume.disk, id, id == address());
    }

    /** Whether others may rely on this volume. Until then another one may use a founder's id. */
    public boolean hasTakenPart() {
        return hasTakenPart;
    }

    void journaled() {
        if (!volume.hasLog) {
            volume.hasLog = true;
            took(Step.FIRST_WRITE);
        }
        if (!hasTakenPart && !volume.isOfOtherFounding && world.consensus().hasTakenPart(volume.memberId)) {
            hasTakenPart = true;
            took(Step.FIRST_VOTE_OR_ENTRY);
        }
    }

    void serves() {
        if (!hasServed) {
            hasServed = true;
            later(Duration.ZERO, pilot()::onReady);
        }
    }

    /** The member has ended by itself, and its actors are gone. */
    void ended(ExitReason why, String reason, long history) {
        if (why == ExitReason.DAMAGED) {
            later(Duration.ZERO, () -> pilot().onDamaged(reason, history));
        } else if (why == ExitReason.REPLACED) {
            world.tally().count("old volumes asked to rejoin");
            later(Duration.ZERO, () -> pilot().onRemoved(history));
        } else if (why == ExitReason.REMOVED) {
            exitAsRemoved();
        } else {
            stop();
            world.nemesis().restartLater(member);
        }
    }
}
