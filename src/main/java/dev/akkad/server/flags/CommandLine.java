package dev.akkad.server.flags;

import dev.akkad.base.input.Secrets;
import dev.akkad.base.input.Suggestions;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A command line read as Go's flag package reads it: {@code -flag} and {@code --flag}, {@code --flag value} and
 * {@code --flag=value}; a boolean only bare or with {@code =}.
 *
 * @param values the flags that it sets
 * @param variables names of the environment variables that the flags stand for, in every spelling that was used
 * @param help whether it asks for help, which ends parsing
 */
public record CommandLine(FlagValues values, SortedSet<String> variables, boolean help) {

    /** @throws StartupException for what Go's flag package refuses, and for a positional argument */
    public static CommandLine parse(List<String> arguments) {
        return parse(arguments, "akkad", List.of());
    }

    /** For a command that has taken its own flags out of the arguments; errors name it and suggest those too. */
    public static CommandLine parse(List<String> arguments, String command, List<String> ownFlags) {
        String seeHelp = "See '" + command + " --help'.";
        FlagValues values = new FlagValues();
        SortedSet<String> variables = new TreeSet<>();
        int next = 0;
        while (next < arguments.size()) {
            String argument = arguments.get(next++);
            if (argument.equals("--")) {
                break;
            }
            if (argument.length() < 2 || argument.charAt(0) != '-') {
                next--;
                break;
            }
            String body = argument.substring(argument.startsWith("--") ? 2 : 1);
            if (body.isEmpty() || body.charAt(0) == '-' || body.charAt(0) == '=') {
                throw StartupException.flags("bad flag syntax: " + Secrets.redactAssignment(argument));
            }
            int equals = body.indexOf('=');
            String spelling = equals < 0 ? body : body.substring(0, equals);
            Optional<Flag> found = Flags.find(spelling);
            if (found.isEmpty() && (spelling.equals("h") || spelling.equals("help"))) {
                return new CommandLine(values, variables, true);
            }
            Flag flag = found.orElseThrow(() -> StartupException.flags(unknown(spelling, ownFlags) + seeHelp));
            String value;
            if (equals >= 0) {
                value = body.substring(equals + 1);
            } else if (flag.isBool() || isBare(flag, arguments.subList(next, arguments.size()))) {
                value = "true";
            } else if (next < arguments.size()) {
                value = arguments.get(next++);
            } else {
                throw StartupException.flags("flag needs an argument: -" + spelling);
            }
            set(values, flag, spelling, value);
            variables.add(Flag.variable(spelling));
        }
        if (next < arguments.size()) {
            throw StartupException.settings(
                    "'" + Secrets.redactAssignment(arguments.get(next)) + "' is not a valid flag. " + seeHelp);
        }
        return new CommandLine(values, variables, false);
    }

    /** A flag of etcd 2 may come with or without a value. */
    private static boolean isBare(Flag flag, List<String> following) {
        return flag.support() == Flag.Support.FORGOTTEN
                && (following.isEmpty() || following.get(0).matches("(?s)-\\D.*"));
    }

    private static String unknown(String spelling, List<String> ownFlags) {
        Stream<String> known = Flags.bySpellings().keySet().stream()
                .filter(name -> Flags.named(name).support() != Flag.Support.FORGOTTEN);
        String nearest = Suggestions.of(
                spelling.replace('_', '-'),
                Stream.concat(ownFlags.stream(), known).toList());
        return "flag provided but not defined: -" + Secrets.redactAssignment(spelling) + ". "
                + (nearest.isEmpty() ? "" : "Did you mean --" + nearest + "? ");
    }

    private static void set(FlagValues values, Flag flag, String spelling, String value) {
        try {
            values.set(flag, value);
        } catch (IllegalArgumentException e) {
            String kind = flag.isBool() ? "invalid boolean value" : "invalid value";
            String place = flag.isBool() ? " for -" : " for flag -";
            throw StartupException.flags(kind + " \"" + value + "\"" + place + spelling + ": " + e.getMessage());
        }
    }
}
