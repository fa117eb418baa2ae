package dev.akkad.member.peer.remote;

import dev.akkad.base.Bytes;

/** An encoded report, or a request for one, between two {@link ClusterReports}. Needs the protocol STANDBY. */
public record ReportEnvelope(long clusterId, long from, Bytes payload) {}
