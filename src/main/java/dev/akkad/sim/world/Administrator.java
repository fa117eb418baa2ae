package dev.akkad.sim.world;

import dev.akkad.base.Bytes;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.member.client.auth.Credentials;
import dev.akkad.sim.check.Action;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.workload.Question;
import dev.akkad.sim.workload.Requests;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Enables authentication, adds and deletes users, and checks that deleted and anonymous users are refused. */
public final class Administrator {
    private static final String ROOT = "root";

    /** The identity of all clients in a run with users: a certificate's common name. */
    static final Credentials CALLER = Credentials.of(null, ROOT);

    private static final long PAUSE_MILLIS = 300;
    private static final long ROUND_MILLIS = 3000;
    private static final int LOCAL_CALLS_PER_FORWARDED = 3;
    private static final Set<Outcome> ALREADY_EXISTS =
            Set.of(new Outcome.Refused(EtcdError.USER_EXISTS), new Outcome.Refused(EtcdError.ROLE_EXISTS));
    public static final List<Request> SET_UP = List.of(
            new AuthRequest.UserAdd(ROOT, Bytes.EMPTY, true),
            new AuthRequest.RoleAdd(ROOT),
            new AuthRequest.UserGrantRole(ROOT, ROOT),
            new AuthRequest.Enable());

    private final World world;
    private final SplittableRandom random;
    /** Deleted users, by an index at which they are gone. */
    private final NavigableMap<Long, String> deletedAt = new TreeMap<>();

    private int guests;

    /** An index at which authentication is on; 0 = it may still be off. */
    private long enabledAt;

    Administrator(World world) {
        this.world = world;
        this.random = world.options().stream("administrator");
    }

    void start() {
        if (world.options().of(Setting.USERS) != 0) {
            changeUsers();
            callAnonymously();
            world.whenStarted(this::callLocally);
        }
    }

    private void changeUsers() {
        if (!world.isWorking()) {
            return;
        }
        if (enabledAt == 0) {
            inOrder(SET_UP, () -> enabledAt = world.consensus().committed());
        } else {
            addAndDelete("guest" + ++guests);
        }
        world.laterMillis(ROUND_MILLIS, this::changeUsers);
    }

    private void addAndDelete(String guest) {
        List<Request> lifecycle = List.of(
                new AuthRequest.UserAdd(guest, Bytes.EMPTY, true),
                new AuthRequest.UserGrantRole(guest, ROOT),
                new AuthRequest.UserDelete(guest));
        Request read = Requests.of(Action.Read.of("k0"));
        inOrder(lifecycle, () -> {
            world.tally().count("users deleted");
            deletedAt.put(world.consensus().committed(), guest);
            expectRefusal(
                    world.randomMember(random),
                    "a deleted user",
                    (node, reply) -> node.as(Credentials.of(null, guest)).submit(read, reply));
        });
    }

    /** Sends each request once, and stops at the first unanswered one because it may still be applied later. */
    private void inOrder(List<Request> requests, Runnable then) {
        if (requests.isEmpty()) {
            then.run();
        } else if (world.isWorking()) {
            world.clientNetwork()
                    .ask(
                            world.randomMember(random),
                            new Question.Submit(requests.get(0)),
                            outcome -> {
                                if (outcome instanceof Outcome.Done || ALREADY_EXISTS.contains(outcome)) {
                                    inOrder(requests.subList(1, requests.size()), then);
                                }
                            },
                            () -> {});
        }
    }

    private void callAnonymously() {
        if (world.isWorking()) {
            SimMember member = world.randomMember(random);
            callLocally(member);
            if (enabledAt > 0 && random.nextInt(LOCAL_CALLS_PER_FORWARDED) == 0) {
                expectRefusal(
                        member,
                        "an anonymous TimeToLive",
                        (node, reply) -> node.as(Credentials.NOBODY).timeToLive(1, true, reply));
            }
            world.laterMillis(PAUSE_MILLIS, this::callAnonymously);
        }
    }

    /** The leader never hears of these calls, so only the member's own state can refuse them. */
    private void callLocally(SimMember member) {
        if (enabledAt > 0 && member.lowestIndex() >= enabledAt) {
            expectRefusal(
                    member,
                    "an unauthenticated client",
                    (node, reply) -> node.as(Credentials.NOBODY).leases(reply));
        }
        Map.Entry<Long, String> guest = deletedAt.floorEntry(member.lowestIndex());
        if (guest != null) {
            expectRefusal(
                    member,
                    "a deleted user",
                    (node, reply) -> LocalReader.READ.ask(node.as(Credentials.of(null, guest.getValue())), reply));
        }
    }

    private void expectRefusal(SimMember member, String who, Question question) {
        world.clientNetwork()
                .ask(
                        member,
                        question,
                        outcome -> {
                            if (outcome instanceof Outcome.Done
                                    && !member.disk().isWiped()) {
                                world.unsafe(
                                        "%s served %s, although authentication is on".formatted(member.name(), who));
                            } else {
                                world.tally().count("strangers refused");
                            }
                        },
                        () -> {});
    }
}
