/**
 * What a member knows of its peers: their connections, releases, heaps and disks. Start with
 * {@link dev.akkad.member.peer.state.PeerState}. These classes are used from several threads, so a shared field is
 * private and changes by named transitions.
 */
@NullMarked
package dev.akkad.member.peer.state;

import org.jspecify.annotations.NullMarked;
