package dev.akkad.it.process;

import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.StartAttempt;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Several {@link StartCase}s as the flags, variables and files of one start. */
final class StartDraw {
    enum Source {
        FLAGS,
        VARIABLES,
        FILE
    }

    private static final StartCase USUAL = StartCase.of("name=m data-dir={dir}/data heartbeat-interval=10"
            + " election-timeout=50 listen-client-urls=http://{client} advertise-client-urls=http://{client}"
            + " listen-peer-urls=http://{peer} initial-advertise-peer-urls=http://{peer}");
    private static final Pattern TLS_KEY = Pattern.compile("(peer-)?(?:(?:client-)?cert-(?=allowed))?"
            + "((client-)?(cert|key)-file|client-cert-auth|trusted-ca-file|auto-tls|allowed-.*|skip-client-san-.*)");

    private final Path directory;
    private final List<String> flags = new ArrayList<>();
    private final Map<String, String> environment = new LinkedHashMap<>();
    private final List<Path> directories = new ArrayList<>();
    private final Map<Path, String> files = new LinkedHashMap<>();

    /** @param expand replaces the placeholders of a word */
    StartDraw(List<StartCase> cases, Source source, Path directory, UnaryOperator<String> expand) {
        this.directory = directory;
        directories.add(directory);
        Map<String, String> settings = new LinkedHashMap<>();
        List<String> words = new ArrayList<>(USUAL.words());
        cases.forEach(one -> words.addAll(one.words()));
        words.forEach(word -> add(expand.apply(word), settings));
        switch (source) {
            case FLAGS -> settings.forEach((name, value) -> flags.add("--" + name + "=" + value));
            case VARIABLES ->
                settings.forEach((name, value) ->
                        environment.put("ETCD_" + name.toUpperCase(Locale.ROOT).replace('-', '_'), value));
            case FILE -> {
                Path file = directory.resolve("etcd.yaml");
                files.put(file, yaml(settings));
                flags.add("--config-file=" + file);
            }
        }
    }

    private void add(String word, Map<String, String> settings) {
        String[] assignment = word.split("=", 2);
        String operand = word.substring(word.indexOf(':') + 1);
        if (word.startsWith("-")) {
            flags.add(word);
        } else if (word.startsWith("unset:")) {
            settings.remove(operand);
        } else if (word.startsWith("mkdir:")) {
            directories.add(directory.resolve("data").resolve(operand));
        } else if (word.startsWith("file:")) {
            Path file = directory.resolve("data").resolve(operand);
            directories.add(file.getParent());
            files.put(file, "foreign");
        } else if (!word.equals("process")) {
            (word.startsWith("ETCD_") ? environment : settings).put(assignment[0], assignment[1]);
        }
    }

    private static String yaml(Map<String, String> settings) {
        StringJoiner all = new StringJoiner(", ", "{", "}");
        StringJoiner client = new StringJoiner(", ", "client-transport-security: {", "}");
        StringJoiner peer = new StringJoiner(", ", "peer-transport-security: {", "}");
        settings.forEach((name, value) -> {
            Matcher tls = TLS_KEY.matcher(name);
            if (tls.matches()) {
                (tls.group(1) == null ? client : peer).add(entry(tls.group(2), value));
            } else {
                all.add(entry(name, value));
            }
        });
        return all.add(client.toString()).add(peer.toString()).toString();
    }

    private static String entry(String key, String value) {
        String quoted = '"' + value.replace("\"", "\\\"") + '"';
        if (key.matches("log-outputs|cipher-suites|allowed-.*")) {
            return key + ": [" + (value.isEmpty() ? "" : quoted.replace(",", "\",\"")) + "]";
        }
        boolean isPlain = value.matches("-?\\d+(ns)?|true|false|yes|n") && !key.equals("auto-compaction-retention");
        return key + ": " + (isPlain ? value.replace("ns", "") : quoted);
    }

    /** Replaces whatever an earlier start left in the directory. */
    StartAttempt prepare(int clientPort) throws IOException {
        FileTree.delete(Files.createDirectories(directory));
        for (Path made : directories) {
            Files.createDirectories(made);
        }
        for (Map.Entry<Path, String> file : files.entrySet()) {
            Files.writeString(file.getKey(), file.getValue());
        }
        return new StartAttempt(directory, clientPort, flags, environment);
    }

    /** A shell command that repeats the start. */
    @Override
    public String toString() {
        StringJoiner line = new StringJoiner(" ");
        directories.forEach(made -> line.add("mkdir -p '" + made + "';"));
        files.forEach((file, text) -> line.add("printf %s '" + text + "' >'" + file + "';"));
        environment.forEach((name, value) -> line.add(name + "='" + value + "'"));
        line.add("akkad");
        flags.forEach(flag -> line.add("'" + flag + "'"));
        return line.toString();
    }
}
