package dev.akkad.member.peer.port;

import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import java.net.ConnectException;
import java.net.SocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Finds out whether a peer's machine refuses connections. It dials all addresses at once, and sends nothing. */
final class RefusalProbe {
    /** After a refusal, the other addresses get so long. One of them may never answer. */
    private static final long OTHERS_MILLIS = 40;

    private final PortContext port;
    private final int connectMillis;
    private final Consumer<Boolean> result;
    /** The lookups and dials that have not ended. */
    private int pending;

    private boolean isRefused;
    private boolean isAccepted;
    private boolean isReported;

    /** @param result gets true if an address refuses and none accepts */
    RefusalProbe(PortContext port, int connectMillis, Consumer<Boolean> result) {
        this.port = port;
        this.connectMillis = connectMillis;
        this.result = result;
    }

    void start(Lookups lookups, List<String> urls) {
        pending = urls.size() + 1;
        for (String url : urls) {
            lookups.lookUp(url, addresses -> {
                addresses.forEach(this::dial);
                onEnded();
            });
        }
        onEnded();
    }

    private void dial(SocketAddress address) {
        pending++;
        ChannelFuture attempt = Sockets.client(port.loop(), address)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, connectMillis)
                .handler(new ChannelInboundHandlerAdapter())
                .connect(address);
        port.await(attempt, () -> {
            if (attempt.isSuccess()) {
                isAccepted = true;
                var unused = attempt.channel().close();
            } else if (isRefusal(attempt.cause())) {
                isRefused = true;
                var unused = port.loop().schedule(this::report, OTHERS_MILLIS, TimeUnit.MILLISECONDS);
            }
            onEnded();
        });
    }

    /** A machine that cannot be reached gives a time-out or a {@code NoRouteToHostException}. */
    private static boolean isRefusal(Throwable failure) {
        return failure instanceof ConnectException && !(failure instanceof ConnectTimeoutException);
    }

    private void onEnded() {
        if (--pending == 0) {
            report();
        }
    }

    private void report() {
        if (!isReported) {
            isReported = true;
            result.accept(isRefused && !isAccepted);
        }
    }
}
