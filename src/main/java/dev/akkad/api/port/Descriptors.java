package dev.akkad.api.port;

import com.sun.management.UnixOperatingSystemMXBean;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/** Keeps clients from taking the file descriptors that the store and the peers need. Thread-safe. */
public final class Descriptors {
    public static final Descriptors OF_PROCESS = new Descriptors(Descriptors::read, System::nanoTime);

    /** As etcd's. A share of the limit is added, because each table of a growing store stays open. */
    private static final int RESERVE = 150;

    private static final int RESERVED_SHARE = 32;

    /** Counting lists all descriptors, so it is repeated only when this share of the free ones may be used. */
    private static final int UNCOUNTED_SHARE = 4;

    /** Loading the JVM's counter would slow the first call. */
    private static final int FIRST_UNCOUNTED = 16;

    private static final long RECOUNT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long LOG_NANOS = TimeUnit.MINUTES.toNanos(1);

    record Count(long open, long limit) {
        long reserve() {
            return Math.min(RESERVE + limit / RESERVED_SHARE, limit / 3);
        }

        long free() {
            return limit - reserve() - open;
        }
    }

    private final Supplier<Count> counter;
    private final LongSupplier nanos;
    private final Set<Integer> metricsPorts = ConcurrentHashMap.newKeySet();
    private long credit = FIRST_UNCOUNTED;
    private long refused;
    private long recountAt;
    private long logAt;

    Descriptors(Supplier<Count> counter, LongSupplier nanos) {
        this.counter = counter;
        this.nanos = nanos;
        this.recountAt = nanos.getAsLong();
        this.logAt = recountAt;
    }

    private static Count read() {
        if (!(ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system)) {
            return new Count(0, Integer.MAX_VALUE);
        }
        long limit = system.getMaxFileDescriptorCount();
        try {
            return new Count(system.getOpenFileDescriptorCount(), limit);
        } catch (InternalError e) {
            return new Count(limit, limit); // counting needs a descriptor too
        }
    }

    /** These may use half of the reserve, so that probes and metrics still answer. */
    public void prefer(List<Integer> ports) {
        metricsPorts.addAll(ports);
    }

    /** The first handler of a listener. */
    ChannelHandler acceptor() {
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext ctx, Object accepted) {
                if (admits(ctx.channel().localAddress() instanceof InetSocketAddress local ? local.getPort() : 0)) {
                    ctx.fireChannelRead(accepted);
                } else {
                    ((Channel) accepted).unsafe().closeForcibly();
                }
            }
        };
    }

    synchronized boolean admits(int port) {
        if (credit > 0) {
            credit--;
            return true;
        }
        long now = nanos.getAsLong();
        boolean isPreferred = metricsPorts.contains(port);
        if (isPreferred || now - recountAt >= 0) {
            Count count = counter.get();
            credit = count.free() / UNCOUNTED_SHARE;
            if (count.free() + (isPreferred ? count.reserve() / 2 : 0) > 0) {
                return true;
            }
            recountAt = now + RECOUNT_NANOS;
            if (now - logAt >= 0) {
                logAt = now + LOG_NANOS;
                LoggerFactory.getLogger(Descriptors.class)
                        .atWarn()
                        .addKeyValue("used", count.open())
                        .addKeyValue("limit", count.limit())
                        .log("refusing client connections: the remaining file descriptors are reserved");
            }
        }
        refused++;
        return false;
    }

    public synchronized long refused() {
        return refused;
    }
}
