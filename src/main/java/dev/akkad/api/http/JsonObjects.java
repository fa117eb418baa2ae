package dev.akkad.api.http;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Splits a request body into JSON objects as it arrives, because a stream must respond before its body ends. It only
 * follows brackets and quotes, and so holds no more than the text itself. {@link JsonText} checks the rest.
 *
 * <p>Nothing is split while it is paused. After an error or {@link #stop}, input is ignored.
 */
final class JsonObjects {
    /** What a piece takes in the rope of a text. */
    private static final int PIECE_BYTES = 96;

    /** Receives the objects in order. */
    interface Sink {
        /** Whether the unfinished object may take this much memory. If not, the sink has stopped the input. */
        boolean hasRoomFor(int bytes);

        /** @param values how many objects, lists and other values it has, at most */
        void onObject(ByteString json, int values);

        void onMalformed(String reason);

        /** @param bytes of one object or one string so far, above the limit */
        void onTooLong(int bytes);

        /** The text ended between two objects. */
        void onEnd();
    }

    private final Sink sink;
    private final int bytesMax;
    private final int stringBytesMax;
    private final Queue<byte[]> unread = new ArrayDeque<>(1);

    /** The place of the next byte in the first of them. */
    private int position;

    // These describe the unfinished object.
    private ByteString text = ByteString.EMPTY;
    private int heldBytes;
    private int values;
    private int depth;
    private int stringBytes;
    private boolean isInString;
    private boolean isEscaped;

    private boolean isPaused;
    private boolean isEnded;
    private boolean isOver;

    JsonObjects(Sink sink, int bytesMax, int stringBytesMax) {
        this.sink = sink;
        this.bytesMax = bytesMax;
        this.stringBytesMax = stringBytesMax;
    }

    /** @param more this object takes ownership of the array */
    void feed(byte[] more) {
        if (!isOver) {
            unread.add(more);
            pump();
        }
    }

    void end() {
        isEnded = true;
        pump();
    }

    void pause() {
        isPaused = true;
    }

    boolean isPaused() {
        return isPaused;
    }

    void resume() {
        isPaused = false;
        pump();
    }

    int heldBytes() {
        return heldBytes;
    }

    /** Discards all further input. */
    void stop() {
        isOver = true;
        unread.clear();
        text = ByteString.EMPTY;
        heldBytes = 0;
    }

    private void pump() {
        while (!isPaused && !unread.isEmpty()) {
            byte[] input = unread.element();
            while (depth == 0 && position < input.length && " \t\r\n".indexOf(input[position]) >= 0) {
                position++;
            }
            if (position == input.length) {
                unread.remove();
                position = 0;
            } else if (depth == 0 && input[position] != '{') {
                stop();
                sink.onMalformed("a message is a JSON object");
            } else {
                int from = position;
                position = scan(input, from);
                take(UnsafeByteOperations.unsafeWrap(input, from, position - from));
            }
        }
        if (isEnded && !isPaused && !isOver) {
            stop();
            if (depth > 0) {
                sink.onMalformed("unexpected EOF");
            } else {
                sink.onEnd();
            }
        }
    }

    /** Returns where the object ends, or a string has become too long, or else the input's length. */
    private int scan(byte[] input, int from) {
        for (int at = from; at < input.length; at++) {
            byte next = input[at];
            if (isInString) {
                isInString = isEscaped || next != '"';
                isEscaped = !isEscaped && next == '\\';
                if (++stringBytes > stringBytesMax) {
                    return at + 1;
                }
            } else if (next == '"') {
                isInString = true;
                stringBytes = 0;
            } else if (next == '{' || next == '[' || next == ',') {
                depth += next == ',' ? 0 : 1;
                values++;
            } else if ((next == '}' || next == ']') && --depth == 0) {
                return at + 1;
            }
        }
        return input.length;
    }

    private void take(ByteString piece) {
        text = text.concat(piece);
        heldBytes += piece.size() + Math.min(piece.size(), PIECE_BYTES);
        ByteString whole = text;
        if (whole.size() > bytesMax || stringBytes > stringBytesMax) {
            stop();
            sink.onTooLong(whole.size());
        } else if (sink.hasRoomFor(heldBytes) && depth == 0) {
            int counted = values;
            text = ByteString.EMPTY;
            heldBytes = 0;
            values = 0;
            sink.onObject(whole, counted);
        }
    }
}
