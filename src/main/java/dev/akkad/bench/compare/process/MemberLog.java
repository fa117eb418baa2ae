package dev.akkad.bench.compare.process;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the JSON log of akkad or etcd. */
final class MemberLog {
    private static final Pattern STORE_OPENED =
            Pattern.compile("\"ts\":\"([^\"]+)\".*\"msg\":\"(?:keyspace open at|kvstore restored)");
    /** etcd writes an offset without a colon. */
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSS[XXX][XX]");

    private MemberLog() {}

    /** When the member last had opened its store and built the key index. */
    static Optional<Instant> storeOpened(Stream<String> lines) {
        return lines.map(STORE_OPENED::matcher)
                .filter(Matcher::find)
                .reduce((earlier, later) -> later)
                .map(line -> OffsetDateTime.parse(line.group(1), TIME).toInstant());
    }
}
