package dev.akkad.embed.sim;

/** What a process does. The world fails if it throws. */
@FunctionalInterface
public interface Program {
    void run(WorldProcess me) throws Exception;
}
