package dev.akkad.api.console.playground;

import org.jspecify.annotations.Nullable;

/**
 * One member of the playground.
 *
 * @param pageUrl of its own console; empty if it has none
 * @param process null if the member runs in the playground's own process
 */
public record Target(
        String name,
        String clientUrl,
        String labUrl,
        String pageUrl,
        @Nullable ChildProcess process) {}
