package dev.akkad.tools.daemon;

import dev.akkad.store.ReadProgress;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;

/** What long work needs besides its input: room for temporary files, and somebody to tell. */
public interface Workspace {
    Path directory();

    void log(String line);

    /** Called often. A step ends with {@code done == total}, or when its thread begins another. */
    void progress(String step, long done, long total);

    default ReadProgress hashProgress() {
        return (phase, done, total) -> progress("checking the SHA-256", done, total);
    }

    /** Reports the bytes written to the returned stream as progress. */
    default OutputStream metered(String step, long total, OutputStream target) {
        return new FilterOutputStream(target) {
            private long done;

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                out.write(bytes, offset, length);
                done += length;
                progress(step, done, total);
            }
        };
    }
}
