package dev.akkad.it.cluster;

import akka.actor.typed.ActorSystem;
import dev.akkad.api.port.PortThreads;
import dev.akkad.member.DiskPorts;
import dev.akkad.member.HostedMember;
import dev.akkad.member.peer.Remoting;
import dev.akkad.member.peer.port.PeerPort;
import dev.akkad.server.ActorMember;
import io.netty.channel.group.ChannelGroup;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Does to a member in this JVM what the kernel does to a killed process. The server has no such operation, because in
 * production the process ends, so its parts are found by reflection.
 */
final class ServerParts {
    private static final long STEP_SECONDS_MAX = 60;

    private final ActorMember member;
    private final PortThreads threads;

    ServerParts(ActorMember member) {
        this.member = member;
        this.threads = field(member, PortThreads.class);
    }

    /** Completes after the last step of an orderly stop, also for a member that has reported its own end before. */
    CompletableFuture<Boolean> released() {
        return threads.closed().thenApply(closed -> true);
    }

    /** Breaks all connections first, so nothing more is said. Nothing is handed over, written or flushed. */
    void halt(Path dataDirectory) throws Exception {
        PeerPort peerPort = field(member.system(), PeerPort.class);
        Object context = field(peerPort, Class.forName(PeerPort.class.getPackageName() + ".PortContext"));
        boolean unused = field(context, ChannelGroup.class).close().await(STEP_SECONDS_MAX, TimeUnit.SECONDS);
        await(threads.close());
        field(member.system(), HostedMember.class).stopServing();

        List<Path> partial = partialSnapshots(dataDirectory);
        for (Path snapshot : partial) {
            link(snapshot, saved(snapshot));
        }
        ActorSystem<?> actors = field(member.system(), ActorSystem.class);
        actors.terminate();
        await(actors.getWhenTerminated());
        await(field(member.system(), Remoting.class).stop());
        peerPort.close();
        field(member.system(), DiskPorts.class).close();
        for (Path snapshot : partial) {
            FileTree.delete(snapshot);
            Files.move(saved(snapshot), snapshot);
        }

        field(member, Runnable.class).run();
    }

    /** Their receiver deletes them when it stops, which a killed process cannot. */
    private static List<Path> partialSnapshots(Path dataDirectory) throws IOException {
        return list(dataDirectory.resolve("member")).stream()
                .filter(path -> path.getFileName().toString().matches("incoming-\\d+\\.part"))
                .toList();
    }

    private static Path saved(Path snapshot) {
        return snapshot.resolveSibling("saved-" + snapshot.getFileName());
    }

    private static void link(Path from, Path to) throws IOException {
        Files.createDirectory(to);
        for (Path file : list(from)) {
            try {
                Files.createLink(to.resolve(file.getFileName()), file);
            } catch (NoSuchFileException gone) {
                // The receiver is still at work.
            }
        }
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        } catch (NoSuchFileException gone) {
            return List.of();
        }
    }

    private static void await(CompletionStage<?> step) throws Exception {
        step.toCompletableFuture().get(STEP_SECONDS_MAX, TimeUnit.SECONDS);
    }

    /** The value of the first field that is declared with this type. */
    private static <T> T field(Object owner, Class<T> type) {
        Field field = Stream.of(owner.getClass().getDeclaredFields())
                .filter(candidate -> candidate.getType() == type)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(owner.getClass() + " has no field of " + type));
        field.setAccessible(true);
        try {
            return type.cast(field.get(owner));
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }
}
