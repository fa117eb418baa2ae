package dev.akkad.api.http;

import dev.akkad.base.net.http.HttpExchange;
import java.util.Arrays;

/**
 * A gateway call as a plain HTTP request. Both directions are open at once: answers go out while the body of the
 * request still comes in. As in etcd, each line of a stream is one chunk: clients such as etcd3gw parse chunks.
 */
record HttpChannel(HttpExchange duplex) implements GatewayChannel {
    @Override
    public void answer(int status, byte[] json) {
        begin(status);
        duplex.respond(status, json);
    }

    @Override
    public boolean needsLineLength() {
        return duplex.hasChunks();
    }

    @Override
    public void beginLine(long bytes) {
        duplex.beginChunk(bytes + "\n".length());
    }

    @Override
    public void write(byte[] piece) {
        begin(HttpPages.OK);
        duplex.write(piece);
    }

    @Override
    public void line(byte[] piece) {
        byte[] line = Arrays.copyOf(piece, piece.length + 1);
        line[piece.length] = '\n';
        write(line);
    }

    @Override
    public void end() {
        begin(HttpPages.OK);
        duplex.end();
    }

    @Override
    public void abort() {
        duplex.abort();
    }

    private void begin(int status) {
        if (!duplex.hasBegun()) {
            duplex.setHeader("Content-Type", "application/json");
            if (status == HttpPages.OK) {
                duplex.setHeader("Grpc-Metadata-Content-Type", "application/grpc");
            }
        }
    }
}
