/**
 * The counters and histograms of one member. {@code api.metrics} reads them at a scrape and gives them etcd's names.
 *
 * <p>Start with {@link dev.akkad.member.health.meter.MemberMeters}.
 *
 * <p>Meters live outside the actors, so they survive restarts, and are updated where the event happens. Updating one is
 * an addition to a {@code LongAdder}: it takes no lock and reads no clock. That cost on the hot path is why these are
 * classes of our own.
 */
@NullMarked
package dev.akkad.member.health.meter;

import org.jspecify.annotations.NullMarked;
