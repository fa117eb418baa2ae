package dev.akkad.it.api;

import dev.akkad.Judges;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An intended difference between akkadctl and etcdctl, and how it is removed from both outputs. Each is listed in
 * docs/reference/compatibility.md, and each must occur.
 */
@SuppressWarnings("ImmutableEnumChecker") // Functions without state.
enum ParityRule {
    CLIENT_LOG(
            "A failed call prints its error without the JSON log line of etcd's client",
            (line, judge) -> judge.stderr().contains("{\"level\":"),
            judge -> judge.withStderr(withoutLines(judge.stderr(), "\\{\"level\":.*")),
            UnaryOperator.identity()),
    USAGE_WITH_ERRORS(
            "Errors print no usage text",
            (line, judge) -> judge.exit() == 1
                    && (judge.stdout().startsWith("NAME:") || judge.stderr().contains("\nUsage:\n")),
            judge -> judge.withStdout("").withStderr(once(judge.stderr().replaceAll("(?s)\nUsage:\n.*", "\n"))),
            ParityRule::withoutHint),
    UNKNOWN_COMMAND(
            "An unknown command is reported once, where etcdctl reports it twice",
            (line, judge) -> judge.stderr().contains("unknown command"),
            judge -> judge.withStderr(once(withoutLines(judge.stderr(), "(Run '|Did you mean|\\t).*"))),
            ParityRule::withoutHint),
    UNKNOWN_SUBCOMMAND(
            "An unknown subcommand exits with code 1 instead of 0",
            (line, judge) -> line.isOf("endpoint foo") && judge.exit() == 0,
            judge -> new ParityRun(1, "", "Error: unknown command \"foo\" for \"etcdctl endpoint\"\n"),
            ParityRule::withoutHint),
    MEMBER_NAMES(
            "The `member` commands accept a member's name in place of its id",
            (line, judge) -> judge.stderr().contains("strconv.ParseUint"),
            UnaryOperator.identity(),
            ours -> ours.withStderr(withoutLines(ours.stderr(), "akkadctl: no member is named .*"))),
    HELP(
            "Help has a different layout",
            (line, judge) -> judge.exit() == 0
                    && (judge.stdout().startsWith("NAME:")
                            || judge.stdout().contains("\nUsage:\n")
                            || judge.stdout().startsWith("Generate the auto")),
            judge -> judge.exit() == 0 ? judge.withStdout("help\n") : judge,
            ours -> ours.withStdout(ours.stdout().startsWith("NAME:") ? "help\n" : ours.stdout())),
    NO_CONNECTION(
            "Connection errors name the endpoint and the cause at once",
            (line, judge) -> judge.stderr().contains("context deadline exceeded"),
            UnaryOperator.identity(),
            ours -> ours.withStderr(withoutLines(ours.stderr(), "akkadctl: no connection(, retrying)?: .*"))),
    VARIABLE_AND_FLAG(
            "A conflict between a variable and its flag is worded differently",
            (line, judge) -> line.text().startsWith("ETCDCTL_ENDPOINTS"),
            judge -> judge.withStderr(""),
            ours -> ours.withStderr(withoutLines(ours.stderr(), "Error: conflicting environment variable .*"))),
    VERSION(
            "which version it is",
            (line, judge) -> line.isOf("version"),
            judge -> judge.withStdout(judge.stdout().replaceAll(": 3\\.\\S+", ": V")),
            ours -> ours.withStdout(ours.stdout().replaceAll(": 3\\.\\S+", ": V"))),
    STATUS_COLUMNS(
            "status of 3.6 and newer tells more",
            (line, judge) -> line.isOf("endpoint status"),
            judge -> judge.withStdout(StatusColumns.ofOld(judge.stdout())),
            ours -> ours.withStdout(StatusColumns.ofNew(ours.stdout()))),
    COMPLETION(
            "`completion` without a shell prints help",
            (line, judge) -> judge.stderr().contains("accepts 1 arg(s), received 0"),
            judge -> new ParityRun(0, "", ""),
            ours -> ours.withStdout(ours.stdout().startsWith("NAME:") ? "" : ours.stdout())),
    STATUS_INDEXES(
            "`endpoint status` shows different Raft indexes",
            (line, judge) -> !Judges.isEtcd35() && line.isOf("endpoint status"),
            judge -> judge.withStdout(StatusColumns.withoutIndexes(judge.stdout())),
            ours -> ours.withStdout(StatusColumns.withoutIndexes(ours.stdout()))),
    HASH_REVISION(
            "hashkv of 3.6 and newer tells the revision",
            (line, judge) -> line.isOf("endpoint hashkv"),
            judge -> judge.withStdout(hash(cells(judge.stdout()))),
            ours -> ours.withStdout(hash(withoutLines(cells(ours.stdout()), "\"HashRevision\" : .*")
                    .replaceAll(" HASH REVISION", "")
                    .replaceAll("(ENDPOINT,? (?:\\d+|HASH)),? \\d+\\n", "$1\n")
                    .replaceAll(",\"hash_revision\":\\d+", "")))),
    DEFRAG_TIME(
            "defrag of 3.6 and newer tells how long it took",
            (line, judge) -> line.isOf("defrag"),
            UnaryOperator.identity(),
            ours -> ours.withStdout(ours.stdout().replaceAll("\\. took \\S+", ""))),
    REVISION_0(
            "fields leave a revision out that is 0",
            (line, judge) -> judge.stdout().contains("\"Revision\" : 0\n"),
            judge -> judge.withStdout(judge.stdout().replace("\"Revision\" : 0\n", "")),
            UnaryOperator.identity()),
    SAVE_USAGE(
            "the error of snapshot save names its argument",
            (line, judge) -> judge.stderr().contains("snapshot save expects one argument"),
            UnaryOperator.identity(),
            ours -> ours.withStderr(ours.stderr().replace(" <filename>", ""))),
    DISARM_PANIC(
            "disarming no alarm prints an empty header; etcdctl 3.5 panics",
            (line, judge) -> line.isOf("alarm disarm") && judge.stderr().startsWith("panic: "),
            judge -> new ParityRun(0, "\"ClusterID\" : 0\n\"MemberID\" : 0\n\"RaftTerm\":T\n", ""),
            UnaryOperator.identity()),
    TABLE_WIDTH(
            "Table columns have different widths",
            (line, judge) -> (line.isOf("endpoint health") || line.isOf("endpoint hashkv"))
                    && judge.stdout().contains("\u2502"),
            judge -> judge.withStdout(cells(judge.stdout())),
            ours -> ours.withStdout(cells(ours.stdout()))),
    ROOT_ROLE(
            "`role get root` displays root's permissions differently",
            (line, judge) -> line.isOf("root:pw role get root"),
            judge -> judge.withStdout(withoutLines(judge.stdout(), "\\t\\[, <open ended>.*")),
            ours -> ours.withStdout(withoutLines(ours.stdout(), "\\t\\[, <open ended>.*"))),
    HEX_IDS(
            "`--hex` formats ids differently",
            (line, judge) -> line.words().contains("--hex"),
            judge -> judge.withStdout(hexIds(judge.stdout())),
            ours -> ours.withStdout(hexIds(ours.stdout()))),
    RANGE_WARNING(
            "`del` with two keys words its warning differently",
            (line, judge) -> line.isOf("del p/1 p/3"),
            judge -> judge.withStderr(withoutLines(judge.stderr(), "(In etcd v3\\.6, |Warning: ).*")),
            ours -> ours.withStderr(withoutLines(ours.stderr(), "Warning: .*")));

    private final String meaning;
    private final BiPredicate<ParityLine, ParityRun> applies;
    private final UnaryOperator<ParityRun> judge;
    private final UnaryOperator<ParityRun> ours;

    ParityRule(
            String meaning,
            BiPredicate<ParityLine, ParityRun> applies,
            UnaryOperator<ParityRun> judge,
            UnaryOperator<ParityRun> ours) {
        this.meaning = meaning;
        this.applies = applies;
        this.judge = judge;
        this.ours = ours;
    }

    /** Differences tolerated with etcdctl 3.5, because akkadctl follows etcdctl 3.7. */
    static final Set<ParityRule> OF_3_5 =
            EnumSet.of(VERSION, STATUS_COLUMNS, HASH_REVISION, DEFRAG_TIME, REVISION_0, SAVE_USAGE, DISARM_PANIC);

    /** The rules that must apply with the installed judge. */
    static Set<ParityRule> needed() {
        return Judges.isEtcd35() ? OF_3_5 : of37();
    }

    static Set<ParityRule> of37() {
        return EnumSet.complementOf(EnumSet.copyOf(OF_3_5));
    }

    String meaning() {
        return meaning;
    }

    boolean applies(ParityLine line, ParityRun judged) {
        return (Judges.isEtcd35() || !OF_3_5.contains(this)) && applies.test(line, judged);
    }

    ParityRun ofJudge(ParityRun judged) {
        return judge.apply(judged);
    }

    ParityRun ofOurs(ParityRun run) {
        return ours.apply(run);
    }

    static String withoutLines(String text, String pattern) {
        Pattern unwanted = Pattern.compile(pattern);
        return text.lines()
                .filter(line -> !unwanted.matcher(line).matches())
                .map(line -> line + "\n")
                .collect(Collectors.joining());
    }

    private static String once(String text) {
        return text.lines()
                .filter(line -> !line.isBlank())
                .distinct()
                .map(line -> line + "\n")
                .collect(Collectors.joining());
    }

    private static ParityRun withoutHint(ParityRun run) {
        return run.withStderr(withoutLines(run.stderr(), "(Did you mean .*)?Run '.*"));
    }

    /** Reduces a table to its cells. */
    static String cells(String table) {
        List<String> rows = Arrays.asList(table.split("\n", -1));
        return rows.stream()
                .filter(row -> !row.startsWith("+--") && !row.matches("[\u250c\u251c\u2514].*"))
                .map(row -> row.replaceAll("\\s*[|\u2502]\\s*", " ").strip())
                .filter(row -> !row.isEmpty())
                .map(row -> row + "\n")
                .collect(Collectors.joining());
    }

    /** The hash covers lease ids too. */
    private static String hash(String text) {
        return text.replaceAll("(ENDPOINT,? )\\d+", "$1HASH");
    }

    private static String hexIds(String text) {
        return text.replaceAll("\"(ID|MemberID|ClusterID|Lease|PrevLease)\" : \\S+", "\"$1\" : ID")
                .replaceAll("\"(ID|cluster_id|member_id)\":(\"\\w+\"|\\w+)", "\"$1\":ID")
                .replace("clientURLS", "clientURLs");
    }
}
