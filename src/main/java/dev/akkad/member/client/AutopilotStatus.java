package dev.akkad.member.client;

import dev.akkad.machine.lineage.Lineage;

/**
 * What one member knows of its history and its autopilot.
 *
 */
public record AutopilotStatus(Lineage lineage, boolean isEnabled, boolean isPaused, int learnersMax) {}
