package dev.akkad.it.forms;

/** Why akkad refuses some forms that etcd accepts. The manual's table has the same words. */
final class Reasons {
    static final String HELD_FOR_STRANGERS = "The member holds it parsed before it knows who has sent it.";
    static final String USER_NAME = "Java holds the common name against the constraint, and that name is the user.";
    static final String NOT_IN_JAVA = "Java cannot read or verify it.";
    static final String WEAK = "Their padding has leaked plain text. `--cipher-suites` turns them on.";
    static final String SMALL_HEAP = "It must fit a small heap.";
    static final String PROXY = "A proxy could read another request from it.";
    static final String OTHER_CHECK = "A probe would check something else than it asks for.";

    private Reasons() {}
}
