package dev.akkad.sim;

import dev.akkad.member.join.JoinAnswer;
import dev.akkad.member.join.JoinRequest;
import dev.akkad.member.join.Joiner;
import dev.akkad.sim.loop.Host;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** One round of a {@link Joiner}'s requests, timed as by {@code HttpProbe}. A request may arrive after its round. */
final class JoinRound {
    private static final long NANOS_MAX = TimeUnit.SECONDS.toNanos(5);
    private static final long REPEAT_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

    private final World world;
    private final long self;
    private final Host host;
    private final JoinRequest request;
    private final SortedMap<String, List<String>> peers;
    private final Consumer<SortedMap<String, JoinAnswer>> then;
    private final SortedMap<String, JoinAnswer> answers = new TreeMap<>();
    private boolean isOver;

    JoinRound(World world, long self, Host host, Joiner joiner, Consumer<SortedMap<String, JoinAnswer>> then) {
        this.world = world;
        this.self = self;
        this.host = host;
        this.request = joiner.request();
        this.peers = joiner.peers();
        this.then = then;
    }

    void start() {
        peers.forEach((name, urls) -> world.members().stream()
                .filter(peer -> peer.pilot().peerUrls().equals(urls))
                .forEach(peer -> ask(name, peer)));
        world.loop().later(host, peers.isEmpty() ? 0 : NANOS_MAX, this::end);
    }

    private void ask(String name, SimMember peer) {
        if (isOver) {
            return;
        }
        Network network = world.network();
        Runnable repeat = () -> world.loop().later(host, REPEAT_NANOS, () -> ask(name, peer));
        Consumer<JoinAnswer> reply = answer -> network.signal(
                new Network.Link(peer.id(), self),
                network.happens(Setting.LOSS_PERMILLE)
                        ? repeat
                        : () -> world.loop().submit(host, () -> answered(name, answer)));
        network.signal(new Network.Link(self, peer.id()), () -> peer.pilot().receive(request, reply, repeat));
    }

    private void answered(String name, JoinAnswer answer) {
        answers.put(name, answer);
        if (answers.size() == peers.size()) {
            end();
        }
    }

    private void end() {
        if (!isOver) {
            isOver = true;
            then.accept(answers);
        }
    }
}
