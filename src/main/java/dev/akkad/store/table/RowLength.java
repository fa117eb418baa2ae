package dev.akkad.store.table;

import dev.akkad.machine.mvcc.Revision;

/** What a table knows of a {@link Row} without reading it. @param bytes of its key and value */
public record RowLength(Revision revision, boolean tombstone, int bytes) {}
