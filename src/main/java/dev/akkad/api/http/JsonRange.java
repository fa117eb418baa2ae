package dev.akkad.api.http;

import dev.akkad.api.call.Piece;
import dev.akkad.api.call.RangeSender;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.KeyValues;
import dev.akkad.machine.wire.Origin;
import java.util.Iterator;
import java.util.List;

/** A range answer as JSON, written piece by piece: the text of a long one is never in memory as a whole. */
final class JsonRange implements RangeSender.Pieces {
    private final Response.Range range;

    private final StringBuilder text = new StringBuilder("{\"header\":");
    private Iterator<KeyValue> part;
    private long unwritten;
    private boolean isFinished;

    JsonRange(Origin origin, Response.Range range) {
        this.range = range;
        this.part = range.kvs().iterator();
        this.unwritten = range.kvs().size() + range.parts().keys();
        JsonText.print(origin.header(range.revision()), text);
        if (unwritten > 0) {
            text.append(",\"kvs\":[");
        }
    }

    @Override
    public boolean isFinished() {
        return isFinished;
    }

    @Override
    public boolean needsPart() {
        return unwritten > 0 && !part.hasNext();
    }

    @Override
    public void add(List<KeyValue> next) {
        part = next.iterator();
    }

    @Override
    public Piece next() {
        while (part.hasNext() && text.length() < RangeSender.PIECE_BYTES_MAX) {
            JsonText.print(KeyValues.proto(part.next()), text);
            text.append(--unwritten > 0 ? "," : "]");
        }
        if (unwritten == 0) {
            isFinished = true;
            if (range.more()) {
                text.append(",\"more\":true");
            }
            if (range.count() != 0) {
                text.append(",\"count\":\"").append(range.count()).append('"');
            }
            text.append('}');
        }
        Piece piece = Piece.of(JsonText.utf8(text));
        text.setLength(0);
        return piece;
    }
}
