/**
 * Raft and joining over Artery, only for members of old releases, which lack the direct connections of
 * {@code member.port}. Add no features here.
 *
 * <p>{@link dev.akkad.member.remote.legacy.ArteryPeerTransport} cuts payloads into frames of at most 128 KiB. They
 * travel on Artery's ordinary stream to {@code /system/akkad-peers}, or on its large stream to
 * {@code /system/akkad-peers-bulk}. {@link dev.akkad.member.remote.legacy.ClusterInfoQuery} asks a joining member's
 * first question. The messages themselves stay beside their serializer in {@code member.remote}.
 */
@NullMarked
package dev.akkad.member.remote.legacy;

import org.jspecify.annotations.NullMarked;
