package dev.akkad.tools.backup.undo;

import com.google.protobuf.ByteString;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import dev.akkad.store.level.Checksums;
import dev.akkad.tools.daemon.ScratchFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** The keys under a prefix at one revision. The values stay on disk. */
final class State implements Closeable {
    /** For one key in three states and the plan. */
    private static final int HEAP_BYTES_PER_KEY = 1500;

    /** @param offset of the value in the file */
    record Version(long created, long modified, long lease, ByteString sha256, long offset, int length) {
        static final Version ABSENT = new Version(0, 0, 0, ByteString.EMPTY, 0, 0);

        boolean exists() {
            return modified != 0;
        }

        boolean hasContentOf(Version other) {
            return lease == other.lease && sha256.equals(other.sha256);
        }
    }

    private final Map<ByteString, Version> versions = new HashMap<>();
    private final MessageDigest sha = Checksums.sha256();
    private final ScratchFile values;
    private long end;

    State(Path directory) throws IOException {
        this.values = new ScratchFile(directory);
    }

    void add(KeyValue kv) throws IOException {
        if (versions.size() >= Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_KEY) {
            throw new IOException("more than " + versions.size() + " keys need a longer prefix, or a larger -Xmx");
        }
        byte[] value = kv.getValue().toByteArray();
        versions.put(
                kv.getKey(),
                new Version(
                        kv.getCreateRevision(),
                        kv.getModRevision(),
                        kv.getLease(),
                        ByteString.copyFrom(sha.digest(value)),
                        end,
                        value.length));
        values.out().write(value);
        end += value.length;
    }

    Set<ByteString> keys() {
        return versions.keySet();
    }

    Version get(ByteString key) {
        return versions.getOrDefault(key, Version.ABSENT);
    }

    ByteString value(Version version) throws IOException {
        return ByteString.copyFrom(Channels.newInputStream(values.channel().position(version.offset()))
                .readNBytes(version.length()));
    }

    @Override
    public void close() throws IOException {
        values.close();
    }
}
