package dev.akkad.tools.parser;

import java.util.List;

/**
 * A parsed command line.
 *
 * @param path the commands from the program down to the one to run
 * @param words the positional arguments
 * @param dash how many of them came before {@code --}, or -1 without one
 */
public record Parsed<C>(List<Command<C>> path, Values values, List<String> words, int dash) {
    public Parsed {
        path = List.copyOf(path);
        words = List.copyOf(words);
    }

    public Command<C> command() {
        return path.get(path.size() - 1);
    }

    /** The command's full name, such as {@code akkadctl lease grant}. */
    public String title() {
        return Command.title(path);
    }
}
