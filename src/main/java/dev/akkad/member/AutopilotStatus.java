package dev.akkad.member;

import java.util.List;

/**
 * What one member knows of its history and its autopilot.
 *
 * @param history 0 = none is agreed yet
 * @param olderMembers the names of those that run a release which cannot be paused
 */
public record AutopilotStatus(
        long history, boolean isEnabled, boolean isPaused, int learnersMax, List<String> olderMembers) {}
