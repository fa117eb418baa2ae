package dev.akkad.ctl.command;

import com.google.protobuf.ByteString;
import dev.akkad.base.TextFiles;
import dev.akkad.ctl.cli.Command;
import dev.akkad.ctl.cli.Failure;
import dev.akkad.ctl.cli.Flag;
import dev.akkad.ctl.client.Rpcs.KvCalls;
import dev.akkad.input.FileText;
import dev.akkad.input.TypedPaths;
import dev.akkad.wire.pb.etcdserverpb.PutRequest;
import dev.akkad.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.wire.pb.etcdserverpb.TxnRequest;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.CRC32C;

/** import: puts the keys of an export, in transactions. A file is checked whole before the first of them. */
final class ImportCommand {
    /** Well below what a server takes in one request by default; a larger key goes alone. */
    private static final int TXN_BYTES = 512 * 1024;

    static final Command<Session> IMPORT = Command.<Session>of(
                    "import",
                    "[options] <file>",
                    "Puts the keys and values of a file that export has written",
                    ImportCommand::importAll,
                    Flag.bool("resume", "go on after the last line that an import has put"),
                    Flag.bool("with-leased-keys", "put the keys of leases too, as keys that never expire"),
                    Flag.integer("max-txn-ops", 128, "maximum number of operations permitted in a transaction"))
            .examples("import keys.jsonl", "keys of leases are left out");

    @FunctionalInterface
    private interface Taker {
        void take(long line, PutRequest put, boolean isLeased) throws Failure, InterruptedException;
    }

    private final Session session;
    private final Path file;
    private final Path noteFile;
    private final ImportNote begun;
    private final Progress progress;
    private final CRC32C checksum = new CRC32C();
    private final Map<ByteString, PutRequest> batch = new LinkedHashMap<>();
    private long batchBytes;
    private long batchLine;
    private long batchChecksum;
    private boolean keepsNote = true;
    private boolean isResumed;
    private long total;
    private long imported;
    private long leftOut;

    private ImportCommand(Session session) throws IOException {
        this.session = session;
        this.file = TypedPaths.of(session.word(0));
        this.noteFile = TypedPaths.of(session.word(0) + ".done");
        this.begun = session.flags().isSet("resume") ? ImportNote.read(noteFile) : ImportNote.NONE;
        this.isResumed = begun.line() == 0;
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
        boolean isCounted = read(this::take);
        if (!isResumed) {
            throw otherImport("file");
        }
        commit();
        progress.end();
        if (keepsNote && Files.exists(noteFile)) {
            Files.delete(noteFile);
        }
        session.io().out().println("imported " + imported + " keys from " + file);
        if (leftOut > 0) {
            session.warn(leftOut + " keys of leases were left out (--with-leased-keys puts them, for ever)");
        }
        if (!isCounted) {
            session.warn(file + " does not end with the number of its keys: it may not be whole");
        }
    }

    /** @return whether it ends with a count */
    private boolean read(Taker taker) throws Failure, InterruptedException, IOException {
        long number = 0;
        long keys = 0;
        long count = -1;
        boolean isCountDue = false;
        try (BufferedReader in = open()) {
            for (String text = in.readLine(); text != null; text = in.readLine()) {
                number++;
                if (text.isBlank()) {
                    continue;
                }
                ExportLine line = ExportLine.parse(TextFiles.withoutMark(text));
                if (line.isKey()) {
                    keys++;
                    taker.take(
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
        if (count < 0 ? isCountDue : count != keys) {
            throw new Failure(
                            Failure.INVALID_INPUT,
                            file + " is not whole: it has " + keys + " keys, and "
                                    + (count < 0 ? "no end" : "says " + count))
                    .withHint("To import it as it is, remove the lines that hold no key.");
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
            if (line >= begun.line()) {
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
        if (checksum.getValue() != begun.checksum()) {
            throw otherImport("file");
        }
        RangeResponse found = session.call(
                KvCalls.RANGE,
                RangeRequest.newBuilder().setKey(lastKey).setKeysOnly(true).build());
        boolean wasPut = found.getKvsList().stream().anyMatch(key -> key.getModRevision() >= begun.revision());
        if (!wasPut || found.getHeader().getClusterId() != begun.clusterId()) {
            throw otherImport("cluster");
        }
    }

    private Failure otherImport(String what) {
        return new Failure(Failure.INVALID_INPUT, noteFile + " is of an import with another " + what)
                .withHint("Without --resume it begins anew.");
    }

    private void commit() throws Failure, InterruptedException {
        if (batch.isEmpty()) {
            return;
        }
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        batch.values().forEach(put -> txn.addSuccessBuilder().setRequestPut(put));
        // The largest value that a put takes is too large for a transaction.
        var header = batch.size() == 1
                ? session.call(KvCalls.PUT, txn.getSuccess(0).getRequestPut()).getHeader()
                : session.call(KvCalls.TXN, txn.build()).getHeader();
        imported += batch.size();
        batch.clear();
        batchBytes = 0;
        progress.at(imported, total);
        try {
            if (keepsNote) {
                new ImportNote(batchLine, batchChecksum, header.getClusterId(), header.getRevision()).write(noteFile);
            }
        } catch (IOException e) {
            keepsNote = false;
            session.warn("this import cannot be resumed: " + FileText.of(e));
        }
    }
}
