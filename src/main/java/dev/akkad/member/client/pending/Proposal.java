package dev.akkad.member.client.pending;

import dev.akkad.base.Bytes;

/** A command for the log, already encoded. */
public record Proposal(long id, Bytes payload) {}
