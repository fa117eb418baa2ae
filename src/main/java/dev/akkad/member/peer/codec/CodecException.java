package dev.akkad.member.peer.codec;

import java.io.IOException;

/** The bytes cannot be decoded: they are damaged, truncated, or of a type that this version does not know. */
public final class CodecException extends IOException {
    private static final long serialVersionUID = 1L;

    CodecException(String message) {
        super(message);
    }

    CodecException(String message, Throwable cause) {
        super(message, cause);
    }
}
