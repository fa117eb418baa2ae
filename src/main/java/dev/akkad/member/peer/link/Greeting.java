package dev.akkad.member.peer.link;

/**
 * Who is at one end of a connection.
 *
 * @param memberId 0 for a process that is still asking which member it is
 * @param version of the connection's format; a later release must speak the lower of the two
 */
public record Greeting(long clusterId, long memberId, int version) {
    public static final int VERSION = 1;

    /** Of a process that is no member yet. */
    public static final Greeting NO_MEMBER = new Greeting(0, 0);

    public Greeting(long clusterId, long memberId) {
        this(clusterId, memberId, VERSION);
    }
}
