package dev.akkad.bench;

import dev.akkad.base.Bytes;
import dev.akkad.base.ProtoReader;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;

/** A load reads only the fields that it checks, because it shares the processors with the server that it measures. */
final class Responses {
    private Responses() {}

    static ProtoReader fields(ByteBuf buffer, int length) {
        return new ProtoReader(Bytes.wrap(ByteBufUtil.getBytes(buffer, buffer.readerIndex(), length)));
    }
}
