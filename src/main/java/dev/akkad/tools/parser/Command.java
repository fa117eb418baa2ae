package dev.akkad.tools.parser;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A command, or a group of commands.
 *
 * @param name the last word of the command's path
 * @param alias it and its prefixes select the command even if other names begin the same way; by default the name
 * @param synopsis what follows the name, such as {@code <key> [range_end]}
 * @param about a one-line description
 * @param flags its own flags; those of its parent groups are accepted too
 * @param examples alternating command lines and their explanations
 * @param children the subcommands of a group
 * @param action null for a group, which prints its help instead
 */
public record Command<C>(
        String name,
        String alias,
        String synopsis,
        String about,
        List<Flag> flags,
        List<String> examples,
        List<Command<C>> children,
        @Nullable Action<C> action) {
    /** What a command does. */
    @FunctionalInterface
    public interface Action<C> {
        void run(C context) throws Failure, InterruptedException, IOException;
    }

    public Command {
        flags = List.copyOf(flags);
        examples = List.copyOf(examples);
        children = List.copyOf(children);
    }

    public static <C> Command<C> of(String name, String synopsis, String about, Action<C> action, Flag... flags) {
        return new Command<>(name, name, synopsis, about, List.of(flags), List.of(), List.of(), action);
    }

    public static <C> Command<C> group(String name, String about, List<Command<C>> children, Flag... flags) {
        return new Command<>(name, name, "<subcommand>", about, List.of(flags), List.of(), children, null);
    }

    /** Returns a copy with examples: alternating command lines and their explanations. */
    public Command<C> examples(String... more) {
        return new Command<>(name, alias, synopsis, about, flags, List.of(more), children, action);
    }

    /** Returns a copy with an alias. */
    public Command<C> or(String word) {
        return new Command<>(name, word, synopsis, about, flags, examples, children, action);
    }

    /** Returns a copy with additional flags. */
    public Command<C> with(List<Flag> more) {
        return new Command<>(
                name,
                alias,
                synopsis,
                about,
                Stream.concat(flags.stream(), more.stream()).toList(),
                examples,
                children,
                action);
    }

    /** Returns a copy without actions, for help and completion in another program's tree. */
    public <D> Command<D> described() {
        return new Command<>(
                name,
                alias,
                synopsis,
                about,
                flags,
                examples,
                children.stream().map(Command::<D>described).toList(),
                null);
    }

    /** The names along a path of commands, such as {@code lease grant}. */
    static String title(List<? extends Command<?>> path) {
        return String.join(" ", path.stream().map(Command::name).toList());
    }

    private boolean hasAlias(String word) {
        return !alias.equals(name) && !word.isEmpty() && alias.startsWith(word);
    }

    /** Finds a subcommand by its name, its alias or an unambiguous prefix of its name. */
    Optional<Command<C>> child(String word) {
        List<Command<C>> found = new ArrayList<>();
        for (Command<C> child : children) {
            if (child.name.equals(word) || child.hasAlias(word)) {
                return Optional.of(child);
            }
            if (child.name.startsWith(word)) {
                found.add(child);
            }
        }
        return found.size() == 1 && !word.isEmpty() ? Optional.of(found.get(0)) : Optional.empty();
    }
}
