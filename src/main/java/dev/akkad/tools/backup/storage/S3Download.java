package dev.akkad.tools.backup.storage;

import dev.akkad.base.input.FileText;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;

/** Reads an object, and resumes where a connection broke off. The JDK reports that as an ordinary end of the stream. */
final class S3Download extends InputStream {
    private static final int ATTEMPTS_MAX = 4;

    @FunctionalInterface
    interface Request {
        ResponseInputStream<GetObjectResponse> from(long position) throws IOException;
    }

    private final String url;
    private final Request request;
    private final long length;
    private ResponseInputStream<GetObjectResponse> in;
    private long position;

    S3Download(String url, Request request) throws IOException {
        this.url = url;
        this.request = request;
        this.in = request.from(0);
        this.length = Objects.requireNonNullElse(in.response().contentLength(), 0L);
    }

    @Override
    public int read() throws IOException {
        byte[] one = readNBytes(1);
        return one.length == 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int offset, int count) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                int read = in.read(bytes, offset, count);
                if (read < 0 && position < length) {
                    throw new EOFException("the connection was closed");
                }
                position += Math.max(read, 0);
                return read;
            } catch (IOException e) {
                if (attempt == ATTEMPTS_MAX) {
                    throw new IOException(url + ": the download broke off: " + FileText.of(e), e);
                }
                in.abort();
                in = request.from(position);
            }
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
