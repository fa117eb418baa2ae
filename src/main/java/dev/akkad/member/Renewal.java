package dev.akkad.member;

import dev.akkad.member.LeaseCommand.KeepAlive;

/** @param from 0 = a client of this member */
record Renewal(long from, KeepAlive keepAlive) {}
