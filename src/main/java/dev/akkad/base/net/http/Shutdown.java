package dev.akkad.base.net.http;

/**
 * The user event that makes a connection close after the responses that are under way.
 *
 * @param millisMax how long those may take
 */
public record Shutdown(long millisMax) {}
