package dev.akkad.api.http;

import dev.akkad.net.http.HttpExchange;
import java.util.Arrays;

/**
 * A gateway call as a plain HTTP request. Both directions are open at once: answers go out while the body of the
 * request still comes in.
 */
record HttpChannel(HttpExchange duplex) implements GatewayChannel {
    @Override
    public void answer(int status, byte[] json) {
        begin(status);
        duplex.respond(status, json);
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
