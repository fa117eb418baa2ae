package dev.akkad.tools.setup;

import java.io.IOException;
import java.nio.file.Path;

/** The machine on which {@code install} runs. */
public interface HostSystem {
    long NOT_RUNNING = 0;
    long UNKNOWN = -1;

    /** The parent of {@code etc} and {@code var}. */
    Path root();

    /** Fails unless the package is installed, and this process may install its settings. */
    void requireUsable() throws IOException;

    /** Creates it, if need be, for the user of the services. */
    void giveToService(Path directory) throws IOException;

    /** The process id of a service, {@link #NOT_RUNNING} or {@link #UNKNOWN}. */
    long processOf(String service) throws InterruptedException;

    /** Returns whether it has succeeded. @param arguments separated by spaces */
    boolean systemctl(String arguments) throws IOException, InterruptedException;
}
