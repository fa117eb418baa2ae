package dev.akkad.server;

import dev.akkad.server.config.ServerSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** Exercises a local cluster, so that the JVM records what members load. It starts further members itself. */
@FunctionalInterface
public interface Trainer {
    /**
     * @param started is given each member that the trainer starts, and has to stop it
     * @param members those of {@code all}, just started
     * @param directory takes the data of further members
     */
    void train(
            Server server,
            Consumer<RunningMember> started,
            List<ServerSettings> all,
            List<RunningMember> members,
            Path directory)
            throws InterruptedException;
}
