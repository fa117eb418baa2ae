package dev.akkad.sim.world;

import dev.akkad.member.membership.belonging.JoinAnswer;
import dev.akkad.member.membership.belonging.JoinRequest;
import dev.akkad.member.membership.join.JoinTransport;
import dev.akkad.sim.loop.Host;
import dev.akkad.sim.network.Network;
import dev.akkad.sim.options.Setting;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Carries join requests, timed as by {@code HttpProbe}, to the host that a peer URL leads to at that moment. */
public final class JoinNetwork {
    private static final long REPEAT_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

    private final World world;
    private final Map<List<String>, PilotHost> names = new HashMap<>();
    private final Map<Long, String> owners = new HashMap<>();

    JoinNetwork(World world) {
        this.world = world;
    }

    public void point(List<String> peerUrls, PilotHost host) {
        names.put(peerUrls, host);
    }

    /** Checks that autopilot gives no id to two disks. */
    public void took(long memberId, String host) {
        String first = owners.put(memberId, host);
        if (first != null) {
            world.unsafe("%s takes the member id %x, which %s already has".formatted(host, memberId, first));
        }
    }

    /** @param address the host's id in the {@link Network} */
    public JoinTransport transport(long address, Host process) {
        return (request, reply) -> new Call(address, process, request, reply).start();
    }

    /** A request may arrive after its caller has given up. */
    private final class Call {
        private final long address;
        private final Host process;
        private final JoinRequest request;
        private final Consumer<Optional<JoinAnswer>> reply;
        private boolean isOver;

        Call(long address, Host process, JoinRequest request, Consumer<Optional<JoinAnswer>> reply) {
            this.address = address;
            this.process = process;
            this.request = request;
            this.reply = reply;
        }

        void start() {
            dial();
            world.loop().later(process, JoinTransport.PATIENCE.toNanos(), () -> end(Optional.empty()));
        }

        private void dial() {
            PilotHost peer = names.get(request.to());
            if (isOver || peer == null) {
                return;
            }
            Network network = world.network();
            Runnable repeat = () -> world.loop().later(process, REPEAT_NANOS, this::dial);
            Consumer<JoinAnswer> back = answer -> network.signal(
                    new Network.Link(peer.address(), address),
                    network.happens(Setting.LOSS_PERMILLE)
                            ? repeat
                            : () -> world.loop().submit(process, () -> end(Optional.of(answer))));
            network.signal(new Network.Link(address, peer.address()), () -> peer.receive(request, back, repeat));
        }

        private void end(Optional<JoinAnswer> answer) {
            if (!isOver) {
                isOver = true;
                reply.accept(answer);
            }
        }
    }
}
