package dev.akkad.member.health.verdict;

import dev.akkad.member.health.verdict.PairStatus.Obstacle;

/** An obstacle to a takeover in words, and how to remove it while both members run. */
record ObstacleText(String symptom, String remedy) {
    static final String IF_SUPERSEDED = "If that new cluster is in use, stop the members of this one for good.";

    private static final String PASSES = "This passes by itself. If it lasts, read the logs of both members.";
    private static final String REDIAL_PASSES = "This passes within 150 seconds. Stop neither member until then.";
    private static final String OLD_DISKS = "If this lasts, %s or both members run on old copies of their disks."
            + " Start them on their current data. If those are gone, see docs/repair/lost-data.md.";
    private static final String NEW_LOCATION =
            "Name a new, empty location in --witness-file on both members, and restart them.";

    static ObstacleText of(Obstacle obstacle, String member) {
        ObstacleText template = template(obstacle);
        return new ObstacleText(template.symptom.replace("%s", member), template.remedy.replace("%s", member));
    }

    private static ObstacleText template(Obstacle obstacle) {
        return switch (obstacle) {
            case NOT_CONFIGURED ->
                new ObstacleText(
                        "%s runs without --witness-file.",
                        "Restart %s with the same --witness-file as the other member.");
            case UNCHECKED -> new ObstacleText("%s is still checking the witness.", PASSES);
            case UNREACHABLE ->
                new ObstacleText(
                        "%s cannot reach the witness.",
                        "Fix the storage, or the network, mount or credentials with which %s reaches it.");
            case NOT_SET_UP ->
                new ObstacleText(
                        "%s finds no marker of this pair in the witness.",
                        "Two running members write one by themselves. If this lasts, check that both name the same"
                                + " location, and that it is mounted.");
            case NOT_SHARED ->
                new ObstacleText(
                        "%s does not see what the other member writes to the witness.",
                        "Give both members the same bucket and prefix, or mount the same directory, and not a copy.");
            case IGNORES_CONDITIONS ->
                new ObstacleText(
                        "The witness's storage ignores the condition of a write, so both members could win.",
                        "Name other storage in --witness-file on both members, and restart both.");
            case FOREIGN -> new ObstacleText("%s finds that another cluster uses the witness.", NEW_LOCATION);
            case FENCED ->
                new ObstacleText(
                        "The witness is fenced: this cluster was forced or restored elsewhere.",
                        IF_SUPERSEDED + " Otherwise this pair needs another witness. " + NEW_LOCATION);
            case OUTDATED ->
                new ObstacleText("The witness or a peer knows of later changes than the disk of %s has.", OLD_DISKS);
            case OTHER_HISTORY ->
                new ObstacleText(
                        "The peer of %s has another history, or has removed it.",
                        "Decide which member has the right data: see docs/repair/lost-data.md.");
            case CLAIM_OPEN ->
                new ObstacleText(
                        "%s has sent a claim to the witness, and has not taken over yet.",
                        "If this lasts, check that %s may write to the witness, and look at its disk.");
            case CLAIM_LOST ->
                new ObstacleText(
                        "%s cannot take over, because the claim in the witness belongs to its peer.",
                        "The peer takes over, and %s then rejoins by itself.");
            case STOPPING ->
                new ObstacleText("%s is stopping.", "Start it again, and wait for Healthy before you stop the other.");
            case UNFIT ->
                new ObstacleText(
                        "%s is opening its store, or may have corrupt data.",
                        "Wait until the store is open. For a CORRUPT alarm, see docs/repair/corruption.md.");
            case STRAINED ->
                new ObstacleText(
                        "%s is short of disk or heap, or far behind in applying, so it would take over late.",
                        "Give %s more disk, heap or processor time, or lower the load.");
            case CHANGING -> new ObstacleText("A change of the voters or of the witness is not confirmed yet.", PASSES);
            case SILENT ->
                new ObstacleText(
                        "%s does not answer, or writes do not commit.",
                        "Check that %s runs, and look at both disks and at the network in between.");
            case REDIAL -> new ObstacleText("%s was away, and its clients may not be back yet.", REDIAL_PASSES);
            case NO_PEER ->
                new ObstacleText(
                        "%s is the only voter.",
                        "Add a second member as a learner, with the same --witness-file, and promote it.");
        };
    }
}
