package dev.akkad.member.keyspace;

import dev.akkad.member.protocol.LeaseCommand.KeepAlive;

/** @param from 0 = a client of this member */
record Renewal(long from, KeepAlive keepAlive) {}
