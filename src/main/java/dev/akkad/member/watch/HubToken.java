package dev.akkad.member.watch;

/** The identity of one {@link WatchHub}. Equal only to itself, so that messages of an earlier hub are recognized. */
public final class HubToken {}
