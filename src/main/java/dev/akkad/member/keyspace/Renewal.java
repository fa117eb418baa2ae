package dev.akkad.member.keyspace;

import dev.akkad.member.protocol.LeaseCommand.KeepAlive;

/** @param from the forwarding member, 0 = a local client */
record Renewal(long from, KeepAlive keepAlive) {}
