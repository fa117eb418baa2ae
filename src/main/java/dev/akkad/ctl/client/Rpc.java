package dev.akkad.ctl.client;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;

/**
 * A method of etcd's API.
 *
 * @param path such as {@code /etcdserverpb.KV/Range}
 * @param repeatable whether a call may be retried when its outcome is unknown
 */
public record Rpc<A extends MessageLite>(String path, Parser<A> parser, boolean repeatable) {
    static <A extends MessageLite> Rpc<A> read(String path, Parser<A> parser) {
        return new Rpc<>(path, parser, true);
    }

    static <A extends MessageLite> Rpc<A> write(String path, Parser<A> parser) {
        return new Rpc<>(path, parser, false);
    }
}
