package dev.akkad.tools.cli.command.keys;

import com.google.protobuf.ByteString;
import dev.akkad.base.TextFiles;
import dev.akkad.base.input.FileText;
import dev.akkad.base.input.TypedPaths;
import dev.akkad.machine.wire.pb.etcdserverpb.PutRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.ResponseOp;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import dev.akkad.tools.client.Rpcs.KvCalls;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.session.Arguments;
import dev.akkad.tools.session.Progress;
import dev.akkad.tools.session.Session;
import dev.akkad.tools.session.Visible;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.zip.CRC32C;

/** import: puts the keys of an export in transactions. A regular file is validated in full before the first. */
public final class ImportCommand {
    /** Well below the default request size limit; a larger key is sent on its own. */
    private static final int TXN_BYTES = 512 * 1024;

    public static final Command<Session> IMPORT = Command.<Session>of(
                    "import",
                    "[options] <file>",
                    "Imports the keys and values of an export file",
                    ImportCommand::importAll,
                    Flag.bool("dry-run", "write nothing; list the existing keys that would be overwritten"),
                    Flag.bool("resume", "continue an interrupted import"),
                    Flag.bool("with-leased-keys", "also import leased keys, without their leases"),
                    Flag.integer("max-txn-ops", 128, "maximum number of operations permitted in a transaction"))
            .examples("import keys.jsonl", "skips leased keys");

    @FunctionalInterface
    private interface PutConsumer {
        void take(long line, PutRequest put, boolean isLeased) throws Failure, InterruptedException;
    }

    private final Session session;
    private final Path file;
    private final Path checkpointFile;
    private final ImportCheckpoint checkpoint;
    private final boolean isDryRun;
    private final Progress progress;
    private final CRC32C checksum = new CRC32C();
    private final Map<ByteString, PutRequest> batch = new LinkedHashMap<>();
    private long batchBytes;
    private long batchLine;
    private long batchChecksum;
    private boolean writesCheckpoint;
    private boolean isResumed;
    private long total;
    private long imported;
    private long overwritten;
    private long leftOut;

    private ImportCommand(Session session) throws IOException {
        this.session = session;
        this.file = TypedPaths.of(session.word(0));
        this.checkpointFile = TypedPaths.of(session.word(0) + ".done");
        this.checkpoint =
                session.flags().isSet("resume") ? ImportCheckpoint.read(checkpointFile) : ImportCheckpoint.NONE;
        this.isResumed = checkpoint.line() == 0;
        this.isDryRun = session.flags().isSet("dry-run");
        this.writesCheckpoint = !isDryRun;
        this.progress = new Progress(session.io(), "import");
    }

    private static void importAll(Session session) throws Failure, InterruptedException, IOException {
        session.requireWords(1, "import command needs one argument as file");
        new ImportCommand(session).run();
    }

    private void run() throws Failure, InterruptedException, IOException {
        if (Files.isRegularFile(file)) { // a pipe is read only once
            read((line, put, isLeased) -> total++);
        }
        boolean isCounted;
        try {
            isCounted = read(this::take);
            if (!isResumed) {
                throw otherImport("file");
            }
            commit();
        } catch (Failure e) {
            throw withProgress(e);
        } catch (IOException e) {
            throw withProgress(Failure.error(FileText.of(e)));
        } finally {
            progress.end();
        }
        if (writesCheckpoint && Files.exists(checkpointFile)) {
            Files.delete(checkpointFile);
        }
        String keys = imported + " keys from " + file;
        session.println(isDryRun ? "would import " + keys + ", overwriting " + overwritten : "imported " + keys);
        if (leftOut > 0) {
            session.warn(leftOut + " leased keys " + (isDryRun ? "would be" : "were")
                    + " skipped (--with-leased-keys imports them without leases)");
        }
        if (!isCounted) {
            session.warn(file + " does not end with a key count and may be incomplete");
        }
    }

    /** An import is not atomic, so its failure must say what it has left in the store. */
    private Failure withProgress(Failure failure) {
        boolean continues = checkpoint.line() > 0;
        if (isDryRun || !isResumed || (imported == 0 && !continues)) {
            return failure;
        }
        String written = "akkadctl: " + imported + (continues ? " more" : "") + " keys were imported before that"
                + (total > 0 ? ", of " + total + " in the file" : "") + ", and they stay. Remove the cause, and "
                + (writesCheckpoint ? "continue with the same command and --resume" : "import the whole file again");
        return failure.withHint((failure.hint() + "\n" + written).strip());
    }

    /** @return whether it ends with a count */
    private boolean read(PutConsumer consumer) throws Failure, InterruptedException, IOException {
        long number = 0;
        long keys = 0;
        long count = -1;
        boolean isCountDue = false;
        boolean isEmpty = true;
        try (BufferedReader in = open()) {
            for (String text = in.readLine(); text != null; text = in.readLine()) {
                number++;
                if (text.isBlank()) {
                    continue;
                }
                isEmpty = false;
                ExportLine line = ExportLine.parse(TextFiles.withoutMark(text));
                if (line.isKey()) {
                    keys++;
                    consumer.take(
                            number,
                            PutRequest.newBuilder()
                                    .setKey(line.bytes("key"))
                                    .setValue(line.bytes("value"))
                                    .build(),
                            line.hasLease());
                } else if (line.isCount()) {
                    count = Math.max(count, 0) + line.number("keys");
                } else {
                    isCountDue = line.promisesCount();
                }
            }
        } catch (IllegalArgumentException e) {
            throw new Failure(Failure.INVALID_INPUT, file + ", line " + number + ": " + e.getMessage());
        }
        if (isEmpty) {
            throw new Failure(Failure.INVALID_INPUT, file + " is empty, so it is not an export");
        }
        if (count < 0 ? isCountDue : count != keys) {
            throw new Failure(
                            Failure.INVALID_INPUT,
                            file + " is incomplete: it has " + keys + " keys, and "
                                    + (count < 0 ? "no final count" : "a final count of " + count))
                    .withHint("To import it anyway, remove the header and count lines.");
        }
        return count >= 0;
    }

    private BufferedReader open() throws IOException {
        PushbackInputStream in = new PushbackInputStream(Files.newInputStream(file), 2);
        byte[] start = in.readNBytes(2);
        in.unread(start);
        return new BufferedReader(new InputStreamReader(in, TextFiles.charset(start)));
    }

    private void take(long line, PutRequest put, boolean isLeased) throws Failure, InterruptedException {
        checksum.update(put.toByteArray());
        if (!isResumed) {
            if (line >= checkpoint.line()) {
                requireSameImport(put.getKey());
                isResumed = true;
            }
        } else if (isLeased && !session.flags().isSet("with-leased-keys")) {
            leftOut++;
        } else {
            boolean isFull = batch.size() >= session.flags().number("max-txn-ops")
                    || batchBytes + put.getSerializedSize() > TXN_BYTES;
            if (isFull || batch.containsKey(put.getKey())) {
                commit();
            }
            batch.put(put.getKey(), put);
            batchBytes += put.getSerializedSize();
            batchLine = line;
            batchChecksum = checksum.getValue();
        }
    }

    private void requireSameImport(ByteString lastKey) throws Failure, InterruptedException {
        if (checksum.getValue() != checkpoint.checksum()) {
            throw otherImport("file");
        }
        RangeResponse found = session.call(
                KvCalls.RANGE,
                RangeRequest.newBuilder().setKey(lastKey).setKeysOnly(true).build());
        boolean wasPut = found.getKvsList().stream().anyMatch(key -> key.getModRevision() >= checkpoint.revision());
        if (!wasPut || found.getHeader().getClusterId() != checkpoint.clusterId()) {
            throw otherImport("cluster");
        }
    }

    private Failure otherImport(String what) {
        return new Failure(Failure.INVALID_INPUT, checkpointFile + " belongs to an import with a different " + what)
                .withHint("Omit --resume to start over.");
    }

    private void commit() throws Failure, InterruptedException {
        if (batch.isEmpty()) {
            return;
        }
        if (isDryRun) {
            listExisting();
        } else {
            write();
        }
        imported += batch.size();
        batch.clear();
        batchBytes = 0;
        progress.at(imported, total);
    }

    private void listExisting() throws Failure, InterruptedException {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        batch.keySet()
                .forEach(key -> txn.addSuccessBuilder().getRequestRangeBuilder().setKey(key));
        for (ResponseOp response : session.call(KvCalls.TXN, txn.build()).getResponsesList()) {
            for (KeyValue stored : response.getResponseRange().getKvsList()) {
                boolean isSame = Objects.requireNonNull(batch.get(stored.getKey()))
                        .getValue()
                        .equals(stored.getValue());
                String key = Visible.text(session.io(), Arguments.text(stored.getKey()));
                progress.end();
                session.println("would overwrite " + key + (isSame ? " (same value)" : ""));
                overwritten++;
            }
        }
        session.flush();
    }

    private void write() throws Failure, InterruptedException {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        batch.values().forEach(put -> txn.addSuccessBuilder().setRequestPut(put));
        // A single key goes as a Put: the largest allowed value would not fit inside a Txn.
        var header = batch.size() == 1
                ? session.call(KvCalls.PUT, txn.getSuccess(0).getRequestPut()).getHeader()
                : session.call(KvCalls.TXN, txn.build()).getHeader();
        try {
            if (writesCheckpoint) {
                new ImportCheckpoint(batchLine, batchChecksum, header.getClusterId(), header.getRevision())
                        .write(checkpointFile);
            }
        } catch (IOException e) {
            writesCheckpoint = false;
            session.warn("this import cannot be resumed: " + FileText.of(e));
        }
    }
}
