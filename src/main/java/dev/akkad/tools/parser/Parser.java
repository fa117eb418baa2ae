package dev.akkad.tools.parser;

import dev.akkad.base.input.GoDuration;
import dev.akkad.base.input.GoParse;
import dev.akkad.base.input.GoText;
import dev.akkad.base.input.Suggestions;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Parses a command line like Go's pflag and cobra: long and short flags may appear anywhere before {@code --}, and a
 * command may be abbreviated to an unambiguous prefix.
 *
 * <p>No library accepts exactly these forms or produces etcdctl's error texts, and one would slow akkadctl's start.
 */
public final class Parser<C> {
    private static final Flag HELP = Flag.bool("help", "show this").or('h');

    private final Command<C> root;
    private final List<Flag> globals;

    private final List<Command<C>> path = new ArrayList<>();
    private final List<Flag> flags = new ArrayList<>();
    private final List<String> words = new ArrayList<>();
    private boolean isHelp;

    /** @param globals flags of every command */
    public Parser(Command<C> root, List<Flag> globals) {
        this.root = root;
        this.globals = List.copyOf(globals);
    }

    /** @throws Failure worded like etcdctl's error */
    public Parsed<C> parse(List<String> arguments) throws Failure {
        path.clear();
        words.clear();
        flags.clear();
        isHelp = false;
        List<String> rest = descend(arguments);
        path.forEach(command -> flags.addAll(command.flags()));
        flags.addAll(globals);
        flags.add(HELP);
        Values values = new Values(flags);
        if (isHelp) {
            values.set(HELP, "true");
        }
        int dash = -1;
        for (int i = 0; i < rest.size(); i++) {
            String argument = rest.get(i);
            if (argument.equals("--")) {
                dash = words.size();
                words.addAll(rest.subList(i + 1, rest.size()));
                break;
            }
            if (argument.startsWith("--")) {
                i += parseLong(argument.substring(2), i + 1 < rest.size() ? rest.get(i + 1) : null, values);
            } else if (argument.length() > 1 && argument.startsWith("-")) {
                i += parseShort(argument.substring(1), i + 1 < rest.size() ? rest.get(i + 1) : null, values);
            } else {
                words.add(argument);
            }
        }
        if (isGroup(command()) && !words.isEmpty()) {
            throw unknownCommand(words.get(0));
        }
        return new Parsed<>(path, values, words, dash);
    }

    /** Finds the command and returns the remaining arguments, including flags that preceded its name. */
    private List<String> descend(List<String> arguments) throws Failure {
        path.add(root);
        Command<C> at = root;
        List<String> rest = new ArrayList<>(arguments);
        int i = 0;
        while (i < rest.size() && isGroup(at)) {
            String argument = rest.get(i);
            if (argument.equals("--")) {
                break;
            }
            if (argument.startsWith("-")) {
                i += takesNext(argument, at) ? 2 : 1;
                continue;
            }
            if (!isHelp && argument.equals("help")) {
                isHelp = true; // `help lease grant` is `lease grant --help`
                rest.remove(i);
                continue;
            }
            Command<C> child = at.child(argument).orElse(null);
            if (child == null) {
                throw unknownCommand(argument);
            }
            rest.remove(i);
            path.add(child);
            at = child;
        }
        return rest;
    }

    private static boolean isGroup(Command<?> command) {
        return command.action() == null && !command.children().isEmpty();
    }

    private Command<C> command() {
        return path.get(path.size() - 1);
    }

    private Failure unknownCommand(String word) {
        return unknownCommand(
                word,
                Command.title(path),
                command().children().stream().map(Command::name).toList());
    }

    /** The error for a word that is none of the commands of {@code group}. */
    public static Failure unknownCommand(String word, String group, List<String> commands) {
        String meant = Suggestions.of(word, commands);
        return Failure.error("unknown command " + GoText.quote(word) + " for " + GoText.quote(group))
                .withHint((meant.isEmpty() ? "" : "Did you mean " + meant + "? ") + "Run '" + group
                        + " --help' for usage.");
    }

    /**
     * Whether a flag before the command's name takes the next argument as its value: only if it does so in every
     * command that may follow.
     */
    boolean takesNext(String argument, Command<C> at) {
        if (argument.contains("=")) {
            return false;
        }
        List<Flag> known = new ArrayList<>(globals);
        addFlags(at, known);
        boolean isKnown = false;
        for (Flag flag : known) {
            boolean isLong = argument.equals("--" + flag.name());
            boolean isShort = flag.letter() != 0 && argument.equals("-" + flag.letter());
            if (isLong || isShort) {
                if (flag.kind() == Flag.Kind.BOOL) {
                    return false;
                }
                isKnown = true;
            }
        }
        return isKnown;
    }

    static void addFlags(Command<?> command, List<Flag> all) {
        all.addAll(command.flags());
        for (Command<?> child : command.children()) {
            addFlags(child, all);
        }
    }

    /** Parses a long flag; returns how many further arguments were consumed. */
    private int parseLong(String text, @Nullable String next, Values values) throws Failure {
        int equals = text.indexOf('=');
        String name = equals < 0 ? text : text.substring(0, equals);
        if (name.isEmpty() || name.startsWith("-")) {
            throw bad("bad flag syntax: --" + text, "");
        }
        Flag flag = flags.stream()
                .filter(known -> known.name().equals(name))
                .findFirst()
                .orElse(null);
        if (flag == null) {
            String hint = Suggestions.of(name, flags.stream().map(Flag::name).toList());
            throw bad("unknown flag: --" + name, hint.isEmpty() ? "" : "Did you mean --" + hint + "? ");
        }
        if (equals >= 0) {
            set(values, flag, text.substring(equals + 1));
            return 0;
        }
        if (flag.kind() == Flag.Kind.BOOL) {
            values.set(flag, "true");
            return 0;
        }
        if (next == null) {
            throw bad("flag needs an argument: --" + name, "");
        }
        set(values, flag, next);
        return 1;
    }

    /** Parses one or more short flags; returns how many further arguments were consumed. */
    private int parseShort(String letters, @Nullable String next, Values values) throws Failure {
        for (int i = 0; i < letters.length(); i++) {
            char letter = letters.charAt(i);
            Flag flag = flags.stream()
                    .filter(known -> known.letter() == letter)
                    .findFirst()
                    .orElse(null);
            if (flag == null) {
                throw bad("unknown shorthand flag: '" + letter + "' in -" + letters, "");
            }
            String rest = letters.substring(i + 1);
            if (rest.startsWith("=") && rest.length() > 1) {
                set(values, flag, rest.substring(1));
                return 0;
            }
            if (flag.kind() == Flag.Kind.BOOL) {
                values.set(flag, "true");
                continue;
            }
            if (!rest.isEmpty()) {
                set(values, flag, rest);
                return 0;
            }
            if (next == null) {
                throw bad("flag needs an argument: '" + letter + "' in -" + letters, "");
            }
            set(values, flag, next);
            return 1;
        }
        return 0;
    }

    private void set(Values values, Flag flag, String value) throws Failure {
        try {
            check(flag, value);
        } catch (IllegalArgumentException e) {
            throw bad(
                    "invalid argument " + GoText.quote(value) + " for " + GoText.quote(flag.title()) + " flag: "
                            + e.getMessage(),
                    "");
        }
        values.set(flag, value);
    }

    /** @throws IllegalArgumentException worded like Go's error */
    static void check(Flag flag, String value) {
        switch (flag.kind()) {
            case BOOL -> GoParse.bool(value);
            case INTEGER -> GoParse.flagNumber(value);
            case DECIMAL -> GoParse.fraction(value);
            case DURATION -> GoDuration.parse(value);
            case TEXT, LIST -> {}
        }
    }

    private Failure bad(String text, String hint) {
        return Failure.error(text).withHint(hint + "Run '" + Command.title(path) + " --help' for usage.");
    }
}
