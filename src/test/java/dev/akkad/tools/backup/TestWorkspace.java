package dev.akkad.tools.backup;

import dev.akkad.tools.daemon.Workspace;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Keeps the log. */
public record TestWorkspace(Path directory, List<String> lines) implements Workspace {
    public TestWorkspace(Path directory) {
        this(directory, new CopyOnWriteArrayList<>());
    }

    @Override
    public void log(String line) {
        lines.add(line);
    }

    @Override
    public void progress(String step, long done, long total) {}
}
