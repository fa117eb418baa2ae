package dev.akkad.store.table;

import static dev.akkad.store.level.Tenancy.own;

import dev.akkad.machine.mvcc.IndexCacheException;
import dev.akkad.machine.mvcc.IndexCacheStorage;
import dev.akkad.store.level.SpaceGuard;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The index cache, in a file beside the tables. A block is {length 4, the length inverted 4, bytes, CRC32C of all
 * blocks' bytes so far 4}. The catalog does not list the file, and a power cut may lose it.
 */
public final class IndexCacheFile implements IndexCacheStorage {
    public static final String NAME = "index-cache";

    private static final String PARTIAL_NAME = NAME + ".part";
    private static final int BUFFER_BYTES = 64 << 10;

    @FunctionalInterface
    private interface Io<T> {
        T run() throws IOException;
    }

    private final Tables tables;
    private final SpaceGuard space;
    private final Path path;
    private final Path partial;

    public IndexCacheFile(Tables tables, SpaceGuard space) {
        this.tables = tables;
        this.space = space;
        this.path = tables.directory().resolve(NAME);
        this.partial = tables.directory().resolve(PARTIAL_NAME);
    }

    @Override
    public @Nullable Reader open() {
        return Files.exists(path) ? whileOpen(Input::new) : null;
    }

    @Override
    public Writer create() {
        return whileOpen(Output::new);
    }

    @Override
    public void delete() {
        whileOpen(() -> deleteIn(tables.directory()));
    }

    static boolean deleteIn(Path directory) throws IOException {
        Files.deleteIfExists(own(directory.resolve(PARTIAL_NAME)));
        return Files.deleteIfExists(own(directory.resolve(NAME)));
    }

    /** The directory of closed tables may be in deletion, or another process's. Closing them waits for this lock. */
    private <T> T whileOpen(Io<T> change) {
        synchronized (tables.upkeep()) {
            try {
                tables.requireOpen();
                return change.run();
            } catch (IOException e) {
                throw new IndexCacheException(e);
            }
        }
    }

    private final class Input implements Reader {
        private final DataInputStream in;
        private final CRC32C crc = new CRC32C();
        private final long fileBytes;

        Input() throws IOException {
            fileBytes = Files.size(path);
            in = new DataInputStream(new BufferedInputStream(new FileInputStream(path.toFile()), BUFFER_BYTES));
        }

        @Override
        public byte[] next() {
            try {
                int length = in.readInt();
                requireIntact(in.readInt() == ~length && length >= 0 && length < fileBytes);
                byte[] block = new byte[length];
                in.readFully(block);
                crc.update(block);
                requireIntact(in.readInt() == (int) crc.getValue());
                return block;
            } catch (EOFException e) {
                throw damaged();
            } catch (IOException e) {
                throw new IndexCacheException(e);
            }
        }

        private void requireIntact(boolean isIntact) {
            if (!isIntact) {
                throw damaged();
            }
        }

        private IndexCacheException damaged() {
            return new IndexCacheException(path + " is damaged");
        }

        @Override
        public void close() {
            try {
                in.close();
            } catch (IOException e) {
                throw new IndexCacheException(e);
            }
        }
    }

    private final class Output implements Writer {
        private final FileOutputStream file;
        private final DataOutputStream out;
        private final CRC32C crc = new CRC32C();

        /** What may be written before the next sync, and the next look at the free space. */
        private long allowedBytes;

        Output() throws IOException {
            file = new FileOutputStream(own(partial).toFile());
            out = new DataOutputStream(new BufferedOutputStream(file, BUFFER_BYTES));
        }

        @Override
        public void add(byte[] block) {
            try {
                if (block.length >= allowedBytes) {
                    sync();
                    allowedBytes = Math.max(block.length, tables.settings.pieceBytes());
                    space.checkSpare(Files.size(partial), allowedBytes);
                }
                allowedBytes -= block.length;
                crc.update(block);
                out.writeInt(block.length);
                out.writeInt(~block.length);
                out.write(block);
                out.writeInt((int) crc.getValue());
            } catch (IOException e) {
                throw new IndexCacheException(e);
            }
        }

        private void sync() throws IOException {
            out.flush();
            if (tables.settings.sync()) {
                file.getFD().sync();
            }
        }

        @Override
        public void commit() {
            whileOpen(() -> {
                sync();
                file.close();
                return Files.move(own(partial), path, StandardCopyOption.ATOMIC_MOVE);
            });
        }

        @Override
        public void close() {
            synchronized (tables.upkeep()) {
                try {
                    file.close();
                    if (!tables.isClosed()) {
                        Files.deleteIfExists(own(partial));
                    }
                } catch (IOException e) {
                    throw new IndexCacheException(e);
                }
            }
        }
    }
}
