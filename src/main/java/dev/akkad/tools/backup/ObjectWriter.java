package dev.akkad.tools.backup;

import dev.akkad.machine.wire.pb.backuppb.Header;
import dev.akkad.tools.backup.storage.Storage;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;

/** Writes an object: gzip with a {@link Header} in its extra field, which the JDK's gzip cannot write. */
final class ObjectWriter extends DeflaterOutputStream {
    private static final int BUFFER_BYTES = 1 << 16;
    private static final int SAMPLE_BYTES = 256 << 10;
    private static final int STORED_BYTES = 8 << 20;

    private final CRC32 crc = new CRC32();
    private boolean isStoring;
    private long readAtDecision;
    private long writtenAtDecision;

    private ObjectWriter(OutputStream out, Deflater deflater) {
        super(out, deflater, BUFFER_BYTES, true);
    }

    static void write(OutputStream out, Header header, Storage.Content content) throws IOException {
        Deflater deflater = new Deflater(Deflater.BEST_SPEED, true);
        try {
            out.write(GzipHeader.encode(header));
            ObjectWriter writer = new ObjectWriter(out, deflater);
            content.writeTo(writer);
            writer.finish();
            out.write(ByteBuffer.allocate(2 * Integer.BYTES)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .putInt((int) writer.crc.getValue())
                    .putInt((int) deflater.getBytesRead())
                    .array());
        } finally {
            deflater.end();
        }
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        crc.update(bytes, offset, length);
        for (int done = 0; done < length; done += BUFFER_BYTES) {
            chooseLevel();
            super.write(bytes, offset + done, Math.min(BUFFER_BYTES, length - done));
        }
    }

    /** Data that does not shrink by half, such as encrypted values, deflates and inflates slower than a disk. */
    private void chooseLevel() throws IOException {
        long read = def.getBytesRead() - readAtDecision;
        if (read >= (isStoring ? STORED_BYTES : SAMPLE_BYTES)) {
            flush();
            isStoring = !isStoring && 2 * (def.getBytesWritten() - writtenAtDecision) > read;
            def.setLevel(isStoring ? Deflater.NO_COMPRESSION : Deflater.BEST_SPEED);
            deflate(); // applies the level while there is no input
            readAtDecision = def.getBytesRead();
            writtenAtDecision = def.getBytesWritten();
        }
    }
}
