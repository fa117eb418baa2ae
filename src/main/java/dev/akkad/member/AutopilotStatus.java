package dev.akkad.member;

import dev.akkad.lineage.Lineage;
import java.util.List;

/**
 * What one member knows of its history and its autopilot.
 *
 * @param olderMembers the names of those that run a release which cannot be paused
 */
public record AutopilotStatus(
        Lineage lineage, boolean isEnabled, boolean isPaused, int learnersMax, List<String> olderMembers) {}
