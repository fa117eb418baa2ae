package dev.akkad.member.membership.join;

import dev.akkad.store.directory.Identity;
import dev.akkad.store.directory.Supersession;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;

/** The data directory, as {@link Pilot} uses it. Each change is durable when it returns. */
public interface JoinFiles {
    /**
     * Whether a member has begun its log here.
     *
     * @throws DamagedException if that cannot be read
     */
    boolean hasLog() throws IOException;

    /** Whether it was ever given to a member. */
    boolean isFounded();

    /** Whether an operator has recovered the cluster into it, and its member has yet to start. */
    default boolean isRecovered() {
        return false;
    }

    /** Changes when another directory takes its place; {@code withMember}, also when other files of a member do. */
    default String fingerprint(boolean withMember) throws IOException {
        return "";
    }

    /** That member; 0 = none, or not readable. */
    long memberId() throws IOException;

    /** Throws if a member could not start here. */
    void requireUsable() throws IOException;

    /** The room for a copy of the data, beside the files that are here and the free space that a member needs. */
    long spareBytes() throws IOException;

    /** Present if the member's files must not serve again: the id of their history, or 0. */
    OptionalLong markedHistory() throws IOException;

    void mark(String reason, long history) throws IOException;

    /** Present from a summons until the member has rejoined, or an operator has kept its files. */
    Optional<Supersession> supersession() throws IOException;

    void supersede(Supersession supersession) throws IOException;

    /** Takes the record back if the files are of that very history, as when their volume was mounted meanwhile. */
    void checkSupersession() throws IOException;

    /** The data directory, for a command that an operator can paste. */
    String quotedPath();

    /** Where {@link #setAside} keeps files, for messages. */
    String aside();

    boolean hasFilesAside();

    /** Moves the marked files out of the way. They are never deleted. */
    void setAside() throws IOException;

    /** Whether it is noted that a cluster has run. */
    boolean hasNote();

    void writeNote() throws IOException;

    void deleteNote() throws IOException;

    /** Gives a directory without a log to this member; empty = to the founder that the flags describe. */
    void assign(Optional<Identity> member) throws IOException;
}
