package dev.akkad.tools.backup;

import dev.akkad.base.input.FileText;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.wire.ByteStrings;
import dev.akkad.machine.wire.pb.backuppb.RecipientSet;
import dev.akkad.machine.wire.pb.backuppb.Target;
import dev.akkad.tools.backup.encryption.Recipients;
import dev.akkad.tools.backup.storage.ArchivedException;
import dev.akkad.tools.backup.storage.Storage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;

/**
 * A target's owner, retention and recipients. A change creates the next version, so only one of two concurrent changes
 * succeeds.
 *
 * @param version 0 = the target has no record
 * @param damage why that version cannot be read. It is then empty, and the objects themselves decide, as in a target of
 *     an older release
 */
public record TargetRecord(long version, Target content, Optional<String> damage) {
    private static final Pattern FORM = Pattern.compile("target-(\\d{6,18})");
    private static final int BYTES_MAX = 1 << 20;
    private static final int RECIPIENT_SETS_MAX = 1000;

    /** 0 for any other name. */
    static long versionOf(String name) {
        Matcher parts = FORM.matcher(name);
        return parts.matches() ? Long.parseLong(parts.group(1)) : 0;
    }

    private static String name(long version) {
        return String.format(Locale.ROOT, "target-%06d", version);
    }

    public static TargetRecord read(Storage storage, Catalog catalog) throws IOException {
        long version = catalog.targetVersion();
        if (version == 0) {
            return new TargetRecord(0, Target.getDefaultInstance(), Optional.empty());
        }
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(storage.head(name(version), BYTES_MAX)))) {
            return new TargetRecord(version, Target.parseFrom(in.readNBytes(BYTES_MAX)), Optional.empty());
        } catch (ZipException | EOFException | ArchivedException e) {
            return new TargetRecord(
                    version,
                    Target.getDefaultInstance(),
                    Optional.of(
                            name(version) + " cannot be read, until the backup records it again: " + FileText.of(e)));
        }
    }

    /** Without a listing. */
    public boolean isOutdated(Storage storage) throws IOException {
        try {
            storage.head(name(version + 1), 1);
            return true;
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    /** Writes nothing if nothing has changed. Empty if another process came first. */
    public Optional<TargetRecord> replace(Storage storage, TargetRecord changed) throws IOException {
        if (changed.content.equals(content)) {
            return Optional.of(this);
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            changed.content.writeTo(out);
        }
        return storage.create(name(version + 1), bytes::writeTo)
                ? Optional.of(new TargetRecord(version + 1, changed.content, Optional.empty()))
                : Optional.empty();
    }

    public Optional<Origin> owner() {
        return content.getClusterId() == 0
                ? Optional.empty()
                : Optional.of(new Origin(
                        content.getClusterId(),
                        Lineage.decode(content.getHistory(), ByteStrings.bytes(content.getLineage()))));
    }

    /** What is known of the same owner stays, since a proxy or an older member tells less. */
    public TargetRecord withOwner(Origin cluster, long generation) {
        boolean tellsLess = cluster.lineage().kind() == Lineage.Kind.UNKNOWN && generation == content.getGeneration();
        Origin owner = owner().filter(known -> tellsLess && known.hasHistory() && !known.differsFrom(cluster))
                .orElse(cluster);
        return with(content.toBuilder()
                .setClusterId(owner.clusterId())
                .setHistory(owner.history())
                .setLineage(ByteStrings.of(owner.lineage().encode()))
                .setGeneration(generation));
    }

    public Optional<Retention> retention() {
        return content.hasKeepDaily()
                ? Optional.of(new Retention(Duration.ofNanos(content.getKeepChangesNanos()), content.getKeepDaily()))
                : Optional.empty();
    }

    /** What the flags leave out is as recorded, or else as much as the target holds. */
    public Retention retention(Retention.Given given, Catalog catalog, Instant now) {
        return given.orElse(retention().orElseGet(() -> Retention.holding(catalog, now)));
    }

    public TargetRecord withRetention(Retention retention) {
        return with(content.toBuilder()
                .setKeepChangesNanos(retention.changes().toNanos())
                .setKeepDaily(retention.days()));
    }

    /** The id of the current set; 0 = none. */
    public long recipients() {
        return content.getRecipientsCount() == 0
                ? 0
                : content.getRecipients(content.getRecipientsCount() - 1).getId();
    }

    /** Whether the current recipients came from both flags. */
    public boolean hasTwoSources() {
        return recipients() != 0
                && content.getRecipients(content.getRecipientsCount() - 1).getHasTwoSources();
    }

    /** Of a current or former set; empty if it was never recorded. */
    public List<String> abbreviationsOf(long recipients) {
        return content.getRecipientsList().stream()
                .filter(set -> set.getId() == recipients)
                .flatMap(set -> set.getAbbreviationsList().stream())
                .toList();
    }

    public TargetRecord withRecipients(Recipients current, boolean hasTwoSources) {
        if (current.isEmpty()) {
            return this;
        }
        List<RecipientSet> former = content.getRecipientsList().stream()
                .filter(set -> set.getId() != current.id())
                .toList();
        return with(content.toBuilder()
                .clearRecipients()
                .addAllRecipients(former.subList(Math.max(0, former.size() - RECIPIENT_SETS_MAX), former.size()))
                .addRecipients(RecipientSet.newBuilder()
                        .setId(current.id())
                        .setHasTwoSources(hasTwoSources)
                        .addAllAbbreviations(current.abbreviations())));
    }

    private TargetRecord with(Target.Builder changed) {
        return new TargetRecord(version, changed.build(), damage);
    }
}
