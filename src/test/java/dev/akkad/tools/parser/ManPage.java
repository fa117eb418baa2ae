package dev.akkad.tools.parser;

import java.util.ArrayList;
import java.util.List;

/** Generates the command and flag sections of a manual page, in roff. */
public final class ManPage {
    private ManPage() {}

    /** Sections COMMANDS and OPTIONS OF EVERY COMMAND. */
    public static <C> String sections(Command<C> root, List<Flag> globals) {
        StringBuilder page = new StringBuilder(".SH COMMANDS\n");
        commands(page, List.of(root));
        if (!globals.isEmpty()) {
            page.append(".SH OPTIONS OF EVERY COMMAND\n");
            flags(page, globals);
        }
        return page.toString();
    }

    /** Only leaf commands get a section; each repeats the flags of its groups. */
    private static <C> void commands(StringBuilder page, List<Command<C>> path) {
        Command<C> command = path.get(path.size() - 1);
        for (Command<C> child : command.children()) {
            List<Command<C>> deeper = new ArrayList<>(path);
            deeper.add(child);
            if (child.children().isEmpty()) {
                command(page, deeper);
            } else {
                commands(page, deeper);
            }
        }
    }

    private static <C> void command(StringBuilder page, List<Command<C>> path) {
        Command<C> command = path.get(path.size() - 1);
        List<Command<C>> parts = path.subList(1, path.size());
        page.append(".SS ")
                .append(plain(Command.title(parts) + " " + command.synopsis()).strip());
        page.append('\n').append(line(command.about().replaceAll("\\.$", "") + "."));
        parts.forEach(part -> flags(page, part.flags()));
        if (!command.examples().isEmpty()) {
            page.append(".PP\n.nf\n.RS\n");
            for (int i = 0; i + 1 < command.examples().size(); i += 2) {
                String program = path.get(0).name();
                page.append(line(program + " " + command.examples().get(i) + "  # "
                        + command.examples().get(i + 1)));
            }
            page.append(".RE\n.fi\n");
        }
    }

    private static void flags(StringBuilder page, List<Flag> flags) {
        for (Flag flag : flags) {
            page.append(".TP\n");
            if (flag.letter() != 0) {
                page.append("\\fB\\-").append(flag.letter()).append("\\fR, ");
            }
            page.append("\\fB").append(plain("--" + flag.name())).append("\\fR");
            if (flag.kind() != Flag.Kind.BOOL) {
                page.append(" \\fI").append(flag.kind().word()).append("\\fR");
            }
            page.append('\n').append(line(flag.help() + Help.initial(flag)));
        }
    }

    /** A line of text, escaped so that roff does not take it for a request. */
    private static String line(String text) {
        String plain = plain(text);
        return (plain.startsWith(".") || plain.startsWith("'") ? "\\&" : "") + plain + "\n";
    }

    static String plain(String text) {
        String escaped = text.replace("\\", "\\e").replace("-", "\\-").replace("\"", "\\(dq");
        // A long list without spaces may be broken after its commas.
        return text.matches("(?s).*[\\w,]{60}.*") ? escaped.replaceAll(",(?=\\w)", ",\\\\:") : escaped;
    }
}
