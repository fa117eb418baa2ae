package dev.akkad.tools.client;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;

/**
 * A method of etcd's API.
 *
 * @param path such as {@code /etcdserverpb.KV/Range}
 * @param repeatable whether a call may be retried when its outcome is unknown
 * @param responseBytesMax a larger response ends the call with RESOURCE_EXHAUSTED
 */
public record Rpc<A extends MessageLite>(String path, Parser<A> parser, boolean repeatable, int responseBytesMax) {
    public Rpc(String path, Parser<A> parser, boolean repeatable) {
        this(path, parser, repeatable, Integer.MAX_VALUE);
    }

    Rpc<A> limitedTo(int bytes) {
        return new Rpc<>(path, parser, repeatable, bytes);
    }

    static <A extends MessageLite> Rpc<A> read(String path, Parser<A> parser) {
        return new Rpc<>(path, parser, true);
    }

    static <A extends MessageLite> Rpc<A> write(String path, Parser<A> parser) {
        return new Rpc<>(path, parser, false);
    }
}
