package dev.akkad.store;

import static dev.akkad.base.Checks.require;

import dev.akkad.base.Bytes;
import dev.akkad.base.ProtoReader;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.store.directory.Identity;
import dev.akkad.store.level.Directories;
import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The write-ahead log that {@code etcdutl snapshot restore} writes, before etcd has run on it: one configuration change
 * per member, all in term 1, followed by a snapshot record.
 */
record EtcdLog(Identity identity, List<MemberRecord> members) {
    private static final int BYTES_MAX = 1 << 20;
    private static final long LENGTH_BITS = -1L >>> 8;

    // Record types.
    private static final int METADATA = 1;
    private static final int ENTRY = 2;
    private static final int STATE = 3;
    private static final int SNAPSHOT = 5;

    /** Returns empty if the log holds anything else, because the database may then lack acknowledged writes. */
    static Optional<EtcdLog> ofRestore(Path directory) throws IOException {
        List<Path> files = Files.isDirectory(directory) ? Directories.named(directory, ".*\\.wal") : List.of();
        if (files.size() != 1) {
            return Optional.empty();
        }
        try (InputStream in = Files.newInputStream(files.get(0))) {
            return parse(ByteBuffer.wrap(in.readNBytes(BYTES_MAX)).order(ByteOrder.LITTLE_ENDIAN));
        } catch (IllegalArgumentException | BufferUnderflowException e) {
            return Optional.empty();
        }
    }

    private static Optional<EtcdLog> parse(ByteBuffer log) {
        List<MemberRecord> members = new ArrayList<>();
        Bytes metadata = Bytes.EMPTY;
        boolean endsWithSnapshot = false;
        for (long frame; log.hasRemaining() && (frame = log.getLong()) != 0; ) {
            require((frame & LENGTH_BITS) <= log.remaining(), "a record is cut off");
            byte[] record = new byte[(int) (frame & LENGTH_BITS)];
            log.get(record).position(log.position() + (int) (frame >>> 56 & 7));
            long type = number(Bytes.wrap(record), 1);
            Bytes data = bytes(Bytes.wrap(record), 3);
            if (type == METADATA) {
                metadata = data;
            } else if (type == ENTRY) {
                require(number(data, 1) == 1 && number(data, 2) == 1, "not a configuration change of term 1");
                members.add(MemberRecord.decode(bytes(bytes(data, 4), 4)));
            }
            require(type != STATE || number(data, 1) == 1, "a later term");
            endsWithSnapshot = type == SNAPSHOT && number(data, 1) == members.size();
        }
        require(endsWithSnapshot, "not the log of a restore");
        long own = number(metadata, 1);
        long cluster = number(metadata, 2);
        return members.stream()
                .filter(member -> member.id() == own)
                .findFirst()
                .map(member -> new EtcdLog(new Identity(cluster, own, member.name()), members));
    }

    private static long number(Bytes message, int field) {
        return at(message, field).map(ProtoReader::varint).orElse(0L);
    }

    private static Bytes bytes(Bytes message, int field) {
        return at(message, field).map(ProtoReader::bytes).orElse(Bytes.EMPTY);
    }

    private static Optional<ProtoReader> at(Bytes message, int field) {
        for (ProtoReader reader = new ProtoReader(message); reader.next(); reader.skip()) {
            if (reader.field() == field) {
                return Optional.of(reader);
            }
        }
        return Optional.empty();
    }
}
