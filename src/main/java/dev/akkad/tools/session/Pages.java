package dev.akkad.tools.session;

import com.google.protobuf.ByteString;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import dev.akkad.tools.client.Rpcs.KvCalls;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.print.Prefixes;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Reads many keys page by page, all of them at one revision. */
public final class Pages {
    private static final int PAGE_KEYS = 500;

    private Pages() {}

    /** Makes one Range call. */
    @FunctionalInterface
    public interface Source {
        RangeResponse range(RangeRequest request) throws Failure, InterruptedException;
    }

    @FunctionalInterface
    public interface KeyConsumer {
        void accept(KeyValue keyValue, Scan scan) throws Failure, InterruptedException, IOException;
    }

    /** The revision being read, and the number of keys in all pages together. */
    public record Scan(long revision, long keys) {}

    /** Reads all keys with a prefix, at the current revision if {@code revision} is 0; returns the revision read. */
    public static long each(Session session, ByteString prefix, long revision, KeyConsumer consumer)
            throws Failure, InterruptedException {
        return after(request -> session.call(KvCalls.RANGE, request), prefix, ByteString.EMPTY, revision, consumer);
    }

    /** Like {@link #each}, but starts after the key {@code last} unless that is empty. */
    public static long after(Source source, ByteString prefix, ByteString last, long revision, KeyConsumer consumer)
            throws Failure, InterruptedException {
        Arguments.Keys all = Arguments.Keys.withPrefix(prefix);
        ByteString next = last.isEmpty() ? all.key() : last.concat(Prefixes.ALL);
        long at = revision;
        long keys = 0;
        while (true) {
            RangeResponse page = source.range(RangeRequest.newBuilder()
                    .setKey(next)
                    .setRangeEnd(all.end())
                    .setRevision(at)
                    .setLimit(PAGE_KEYS)
                    .build());
            at = at == 0 ? page.getHeader().getRevision() : at;
            keys = Math.max(keys, page.getCount()); // a page counts the keys from its own start
            Scan scan = new Scan(at, keys);
            try {
                for (KeyValue keyValue : page.getKvsList()) {
                    consumer.accept(keyValue, scan);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            if (!page.getMore() || page.getKvsCount() == 0) {
                return at;
            }
            next = page.getKvs(page.getKvsCount() - 1).getKey().concat(Prefixes.ALL);
        }
    }
}
