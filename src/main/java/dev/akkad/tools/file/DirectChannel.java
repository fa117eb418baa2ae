package dev.akkad.tools.file;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * Writes large blocks of a file past the page cache. Filling the cache with gigabytes costs processor time that the
 * hash needs, and evicts what a member on this machine reads.
 */
final class DirectChannel implements Closeable {
    private static final int ALIGNMENT = 1 << 16;

    /** Null if the file system has no direct I/O. */
    private final @Nullable FileChannel channel;
    /** For a buffer on the heap, the JDK would allocate an aligned one at each write. */
    private @Nullable ByteBuffer aligned;

    private boolean hasFailed;

    DirectChannel(Path file) {
        this.channel = open(file);
    }

    private static @Nullable FileChannel open(Path file) {
        try {
            // By reflection, because javac's warning about this package cannot be suppressed.
            Object direct = Class.forName("com.sun.nio.file.ExtendedOpenOption")
                    .getField("DIRECT")
                    .get(null);
            long blockBytes = Files.getFileStore(file).getBlockSize();
            return blockBytes > 0 && ALIGNMENT % blockBytes == 0
                    ? FileChannel.open(file, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS, (OpenOption) direct)
                    : null;
        } catch (IOException | ReflectiveOperationException | UnsupportedOperationException e) {
            return null;
        }
    }

    /** Takes only a whole {@link PrivateFile#BLOCK_BYTES}. Returns how much it wrote; the caller writes the rest. */
    int write(ByteBuffer bytes, long position) {
        if (channel == null || hasFailed || bytes.remaining() != PrivateFile.BLOCK_BYTES || position % ALIGNMENT != 0) {
            return 0;
        }
        if (aligned == null) {
            aligned = ByteBuffer.allocateDirect(PrivateFile.BLOCK_BYTES + ALIGNMENT)
                    .alignedSlice(ALIGNMENT);
        }
        try {
            int written = channel.write(aligned.clear().put(bytes.duplicate()).flip(), position);
            bytes.position(bytes.position() + written);
            return written;
        } catch (IOException e) {
            // Some file systems refuse direct I/O only now. If the disk is full or broken, the caller's write says so.
            hasFailed = true;
            return 0;
        }
    }

    /** Also releases the locks that this process has on the file. */
    @Override
    public void close() throws IOException {
        if (channel != null) {
            channel.close();
        }
    }
}
