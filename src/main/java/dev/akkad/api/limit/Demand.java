package dev.akkad.api.limit;

import dev.akkad.machine.mvcc.KeyRange;
import java.util.List;

/**
 * A call or a watch, as the rules see it.
 *
 * @param mayUseKeys false for a call that will be denied
 * @param bytes of the request
 */
public record Demand(String client, boolean mayUseKeys, Kind kind, List<KeyRange> ranges, int bytes) {
    public enum Kind {
        READ,
        /** A read of an interval of keys. */
        LIST,
        WRITE,
        WATCH,
        /** A response of a watch with events from before its creation. */
        REPLAY
    }
}
