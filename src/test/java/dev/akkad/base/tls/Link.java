package dev.akkad.base.tls;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.ImmediateExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLEngine;

/** One connection in memory, whose accepting side chooses its implementation as the ports do. */
final class Link implements AutoCloseable {
    private final List<Throwable> failures = new ArrayList<>();
    private final SslHandler client;
    private final SslHandler server;
    private final EmbeddedChannel dialled;
    private final EmbeddedChannel accepted;

    /** Returns when the handshake has succeeded or failed. */
    Link(SslHandler client, String from, TlsContext tls, BoringSsl boringSsl) {
        this.client = client;
        dialled = new EmbeddedChannel(client);
        byte[] hello = sent(dialled);
        server = Objects.requireNonNullElseGet(
                boringSsl.accept(ClientHello.of(hello), from, ImmediateExecutor.INSTANCE),
                () -> new SslHandler(tls.serverEngine()));
        accepted = new EmbeddedChannel(server);
        for (byte[] flight = hello; flight.length > 0; flight = sent(dialled)) {
            deliver(flight, accepted);
            deliver(sent(accepted), dialled);
        }
        if (failures.isEmpty()
                && !(client.handshakeFuture().isSuccess()
                        && server.handshakeFuture().isSuccess())) {
            throw new AssertionError("no end of " + client.handshakeFuture() + ", " + server.handshakeFuture());
        }
    }

    static SslHandler dialling(TlsContext tls, BoringSsl boringSsl, String host) {
        return Objects.requireNonNullElseGet(
                boringSsl.dial(host, 1, ImmediateExecutor.INSTANCE), () -> new SslHandler(tls.clientEngine(host, 1)));
    }

    private void deliver(byte[] bytes, EmbeddedChannel channel) {
        if (!channel.isOpen()) {
            return;
        }
        try {
            channel.writeInbound(Unpooled.wrappedBuffer(bytes));
        } catch (DecoderException e) {
            failures.add(e);
        }
    }

    static byte[] sent(EmbeddedChannel channel) {
        ByteBuf all = Unpooled.buffer();
        for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
            all.writeBytes(part);
            part.release();
        }
        return ByteBufUtil.getBytes(all);
    }

    /** Of both sides, in the order in which they occurred. */
    List<Throwable> failures() {
        return failures;
    }

    SSLEngine client() {
        return client.engine();
    }

    SSLEngine server() {
        return server.engine();
    }

    boolean carriesData() {
        dialled.writeOutbound(Unpooled.buffer().writeByte(1));
        accepted.writeOutbound(Unpooled.buffer().writeByte(1));
        return accepted.writeInbound(Unpooled.wrappedBuffer(sent(dialled)))
                && dialled.writeInbound(Unpooled.wrappedBuffer(sent(accepted)));
    }

    @Override
    public void close() {
        dialled.finishAndReleaseAll();
        accepted.finishAndReleaseAll();
    }
}
