package dev.akkad.api.http2;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.DecoratingHttp2ConnectionDecoder;
import io.netty.handler.codec.http2.Http2ConnectionDecoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import java.lang.reflect.Field;

/** Drops empty DATA frames: Netty closes a connection at the third in a row, and Vert.x hides that option. */
final class EmptyFrames extends Http2FrameListenerDecorator {
    private EmptyFrames(Http2FrameListener next) {
        super(next);
    }

    /** In front of Netty's guards, which decorate the decoder. */
    static void install(Http2ConnectionDecoder guarded) {
        try {
            Field delegate = delegateField();
            Http2ConnectionDecoder decoder = guarded;
            while (decoder instanceof DecoratingHttp2ConnectionDecoder) {
                decoder = (Http2ConnectionDecoder) delegate.get(decoder);
            }
            decoder.frameListener(new EmptyFrames(decoder.frameListener()));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("LibraryHooks has found this field", e);
        }
    }

    static Field delegateField() throws NoSuchFieldException {
        Field delegate = DecoratingHttp2ConnectionDecoder.class.getDeclaredField("delegate");
        delegate.setAccessible(true);
        return delegate;
    }

    @Override
    public int onDataRead(ChannelHandlerContext ctx, int streamId, ByteBuf data, int padding, boolean endOfStream)
            throws Http2Exception {
        return endOfStream || data.isReadable() ? super.onDataRead(ctx, streamId, data, padding, endOfStream) : padding;
    }
}
