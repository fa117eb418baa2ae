package dev.akkad.machine.wire;

/** The status of a failed call. Clients match on the text. */
public record GrpcError(GrpcCode code, String text) {}
