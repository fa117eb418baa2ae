package dev.akkad.member;

import dev.akkad.base.Bytes;

/** A command for the log, already encoded. */
record Proposal(long id, Bytes payload) {}
