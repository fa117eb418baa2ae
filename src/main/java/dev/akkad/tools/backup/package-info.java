/**
 * What a backup holds, and how it is listed, verified, restored and pruned. {@code backup.proto} defines the format.
 *
 * <p>Start with {@link dev.akkad.tools.backup.Catalog}, then {@link dev.akkad.tools.backup.History}.
 *
 * <ul>
 *   <li>A generation is one history of one cluster: a chain of changes, and snapshots along it.
 *   <li>No object lists the others. Everything follows from the objects' names and headers.
 *   <li>The {@code TargetRecord} says who may write and delete. No restore needs it.
 *   <li>A watch event is the record that the cluster stored, so replay appends records and executes no request.
 * </ul>
 */
@NullMarked
package dev.akkad.tools.backup;

import org.jspecify.annotations.NullMarked;
