package dev.akkad.api.audit;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.wire.pb.clientspb.AuditChange;
import dev.akkad.machine.wire.pb.clientspb.AuditRequest;
import dev.akkad.machine.wire.pb.clientspb.AuditResponse;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** Finds the newest changes of one key, and the attempts whose result is unknown. */
final class AuditSearch {
    private static final int CHANGES_MAX = 1000;

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern MANY_WRITES = Pattern.compile(",\"writes-total\":\\d\\d");

    /** Cut as the keys of the lines are. */
    private final Bytes key;

    private final boolean isKeyCut;
    private final NavigableSet<Long> known;
    private final long knownFrom;
    private final long limit;
    private final BooleanSupplier isWanted;
    /** A line without any of these is not worth parsing. */
    private final List<String> needles;

    private final AuditResponse.Builder response = AuditResponse.newBuilder();

    AuditSearch(AuditRequest request, BooleanSupplier isWanted) {
        Bytes whole = Bytes.wrap(request.getKey().toByteArray());
        this.isKeyCut = whole.length() > AuditText.BYTES_MAX;
        this.key = isKeyCut ? whole.copyOfRange(0, AuditText.BYTES_MAX) : whole;
        this.known = new TreeSet<>(request.getRevisionsList());
        this.knownFrom = request.getKnownFrom();
        this.limit = request.getLimit();
        this.isWanted = isWanted;
        this.needles =
                List.of(new AuditFields().bytes("key", whole).toString(), ",\"end\":", ",\"action\":", ",\"dropped\":");
    }

    /** Reads the next older file. Returns whether more changes are wanted. */
    boolean read(InputStream file) throws IOException {
        BufferedReader lines = new BufferedReader(new InputStreamReader(file, StandardCharsets.UTF_8));
        Deque<AuditChange> newest = new ArrayDeque<>();
        for (String line = lines.readLine(); line != null && isWanted.getAsBoolean(); line = lines.readLine()) {
            AuditChange change = needles.stream().anyMatch(line::contains)
                            || MANY_WRITES.matcher(line).find()
                    ? change(line)
                    : null;
            if (change != null) {
                newest.addFirst(change);
            }
            if (response.getChangesCount() + newest.size() > CHANGES_MAX) {
                newest.removeLast();
            }
        }
        response.addAllChanges(newest);
        long certain = response.getChangesList().stream()
                .filter(change ->
                        known.contains(change.getRevision()) || change.getRevision() > 0 && !change.getDeletion())
                .count();
        return certain < limit && response.getChangesCount() < CHANGES_MAX && isWanted.getAsBoolean();
    }

    AuditResponse.Builder response() {
        return response;
    }

    private @Nullable AuditChange change(String text) {
        try {
            JsonNode line = JSON.readTree(text);
            response.setDropped(response.getDropped() + line.path("dropped").asLong());
            return change(line, text);
        } catch (JsonProcessingException | IllegalArgumentException torn) {
            return null; // by a crash, or it is being written
        }
    }

    private @Nullable AuditChange change(JsonNode line, String text) {
        long last = line.path("revision").asLong();
        long first = line.path("first-revision").asLong(last);
        boolean isUnknown = line.path("result").asText().equals(AuditResult.UNKNOWN.name()) && !line.has("role");
        long revision = Objects.requireNonNullElse(known.floor(last), -1L);
        boolean hasRevision = revision >= first;
        if (!isUnknown && !hasRevision && (last == 0 || last >= knownFrom)) {
            return null;
        }
        JsonNode write = Stream.concat(
                        Stream.of(line),
                        StreamSupport.stream(line.path("writes").spliterator(), false))
                .filter(this::covers)
                .findFirst()
                .orElse(MissingNode.getInstance());

        // A restored cluster repeats revisions, so the number alone counts only where the line omits keys.
        boolean omitsKeys = line.path("writes-total").asLong() > RequestFields.LISTED_MAX || line.has("action");
        if (write.isMissingNode() && !(hasRevision && omitsKeys)) {
            return null;
        }
        return AuditChange.newBuilder()
                .setTime(line.path("ts").asText())
                .setClient(line.path("client").asText())
                .setRemote(line.path("remote").asText())
                .setMethod(line.path("method").asText())
                .setOp(write.path("op").asText())
                .setKey(write.path("key").asText())
                .setEnd(write.path("end").asText())
                .setLease(line.path("lease").asText())
                .setDeleted(line.path("deleted").asLong())
                .setRevision(hasRevision ? revision : last)
                .setLine(text)
                .setDeletion(write.has("op") ? !write.path("op").asText().equals("Put") : line.has("deleted"))
                .build();
    }

    /** Where keys were cut, whether it may. */
    private boolean covers(JsonNode write) {
        if (!write.has("key")) {
            return false;
        }
        KeyRange range = new KeyRange(
                AuditText.decode(write.path("key").asText()),
                AuditText.decode(write.path("end").asText()));
        return range.contains(key) || isKeyCut && range.end().equals(key);
    }
}
