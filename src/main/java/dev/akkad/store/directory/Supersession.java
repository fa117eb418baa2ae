package dev.akkad.store.directory;

import dev.akkad.store.level.Directories;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The record of a lone founder that has stopped for an older history. Its text is stored data: a line
 * {@code history=HEX}, a line {@code rejoins=BOOLEAN}, and for each peer a line {@code peer=URL,URL NAME}.
 *
 * @param history the id of the older one
 * @param rejoins false until an operator has chosen
 * @param peers the peer URLs of that history's voters, by name
 */
public record Supersession(long history, boolean rejoins, Map<String, List<String>> peers) {
    private static final Pattern HEAD = Pattern.compile("history=(\\p{XDigit}{1,16})\nrejoins=(true|false)\n");
    private static final Pattern PEER = Pattern.compile("(?m)^peer=(\\S+) (.*)$");

    public Supersession rejoining() {
        return new Supersession(history, true, peers);
    }

    void write(Path file) throws IOException {
        StringBuilder text = new StringBuilder("history=" + Long.toHexString(history) + "\nrejoins=" + rejoins + "\n");
        peers.forEach((name, urls) -> text.append("peer=" + String.join(",", urls) + " " + name + "\n"));
        Directories.replace(file, text.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Empty if the file is missing or empty. */
    static Optional<Supersession> read(Path file) throws IOException {
        String text;
        try {
            text = Files.exists(file) ? Files.readString(file) : "";
        } catch (NoSuchFileException e) {
            return Optional.empty(); // an operator has just chosen
        }
        if (text.isBlank()) {
            return Optional.empty();
        }
        Matcher head = HEAD.matcher(text);
        if (!head.lookingAt()) {
            throw new IOException(file + " is damaged");
        }
        Map<String, List<String>> peers = new TreeMap<>();
        PEER.matcher(text)
                .results()
                .forEach(peer -> peers.put(peer.group(2), List.of(peer.group(1).split(","))));
        return Optional.of(new Supersession(
                Long.parseUnsignedLong(head.group(1), 16), Boolean.parseBoolean(head.group(2)), peers));
    }
}
