package dev.akkad.tools.cli.command.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import dev.akkad.base.input.TypedPaths;
import dev.akkad.tools.client.Rpcs.KvCalls;
import dev.akkad.tools.file.PrivateFile;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.session.Pages;
import dev.akkad.tools.session.Progress;
import dev.akkad.tools.session.Session;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * export: writes keys as {@link ExportLine}s. The first line records the revision, so that an interrupted export can
 * resume at the same one.
 */
public final class ExportCommand {
    public static final Command<Session> EXPORT = Command.<Session>of(
                    "export",
                    "[options] <file> [prefix]",
                    "Writes keys and values to a file, as JSON lines",
                    ExportCommand::export,
                    Flag.bool("resume", "continue an interrupted export"),
                    Flag.integer("rev", 0, "specify the kv revision"))
            .examples("export keys.jsonl foo/", "all keys with this prefix, at one revision");

    private final Session session;
    private final Path file;
    private final ByteString prefix;
    private ByteString last = ByteString.EMPTY;
    private long revision;
    private boolean hasHeader;
    private long keys;

    private ExportCommand(Session session) {
        this.session = session;
        this.file = TypedPaths.of(session.word(0));
        this.prefix = session.words().size() > 1 ? session.bytes(1) : ByteString.EMPTY;
        this.revision = session.flags().number("rev");
    }

    private static void export(Session session) throws Failure, InterruptedException, IOException {
        if (session.words().isEmpty() || session.words().size() > 2) {
            throw Failure.arguments("export command needs one argument as file and an optional argument as prefix");
        }
        new ExportCommand(session).run();
    }

    private void run() throws Failure, InterruptedException, IOException {
        boolean exists = Files.exists(file);
        if (exists && !session.flags().isSet("resume")) {
            throw new Failure(Failure.IO, file + " already exists (--resume continues it)");
        }
        long whole = exists ? readExisting() : 0;
        long before = keys;
        Progress progress = new Progress(session.io(), "export");
        try (FileChannel channel =
                        exists ? FileChannel.open(file, StandardOpenOption.APPEND) : PrivateFile.create(file);
                Writer out = Channels.newWriter(channel.truncate(whole), UTF_8)) {
            Pages.Source source = request -> session.call(KvCalls.RANGE, request);
            long read = Pages.after(source, prefix, last, revision, (keyValue, scan) -> {
                begin(out, scan.revision());
                out.write(ExportLine.key(keyValue));
                progress.at(++keys - before, scan.keys());
            });
            begin(out, read);
            out.write(ExportLine.count(keys));
            out.flush();
            channel.force(true);
            progress.end();
            session.println("exported " + (keys - before) + " keys at revision " + read + " to " + file);
        } catch (Failure e) {
            if (!exists && !hasHeader) {
                Files.deleteIfExists(file); // empty, and in the way of the next attempt
            }
            throw e;
        }
    }

    private void begin(Writer out, long readAt) throws IOException {
        if (!hasHeader) {
            hasHeader = true;
            out.write(ExportLine.header(readAt, prefix));
        }
    }

    /** Reads an interrupted export; returns the offset after its last complete key line. */
    private long readExisting() throws Failure, IOException {
        long size = Files.size(file);
        long whole = 0;
        try (BufferedReader in = Files.newBufferedReader(file, StandardCharsets.ISO_8859_1)) {
            for (String text = in.readLine(); text != null && whole + text.length() < size; text = in.readLine()) {
                ExportLine line = ExportLine.parse(text);
                if (hasHeader && line.isKey()) {
                    last = line.bytes("key");
                    keys++;
                } else if (!hasHeader && line.isHeader() && line.bytes("prefix").equals(prefix)) {
                    hasHeader = true;
                    revision = line.number("revision");
                } else {
                    break;
                }
                whole += text.length() + 1;
            }
        } catch (IllegalArgumentException e) {
            // A line torn by a crash; it will be rewritten.
        }
        if (size > 0 && !hasHeader) {
            throw new Failure(Failure.INVALID_INPUT, file + " is not an export of this prefix");
        }
        long wanted = session.flags().number("rev");
        if (wanted > 0 && wanted != revision) {
            throw new Failure(
                    Failure.INVALID_INPUT, file + " is an export of revision " + revision + ", not " + wanted);
        }
        return whole;
    }
}
