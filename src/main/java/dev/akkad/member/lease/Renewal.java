package dev.akkad.member.lease;

import dev.akkad.member.runtime.protocol.LeaseCommand.KeepAlive;

/** @param from the forwarding member, or {@link LeaseCallers#LOCAL} */
record Renewal(long from, KeepAlive keepAlive) {}
