package dev.akkad.member;

import dev.akkad.member.peer.remote.PeerTransport;
import dev.akkad.member.runtime.environment.MemberPorts;
import dev.akkad.member.runtime.time.Clock;
import dev.akkad.store.journal.JournalLog;

/**
 * Wraps the ports between a member and its environment, for fault injection. Each method takes the real port and
 * returns the one to use, by default the same. Only {@code --lab} and tests install anything else.
 */
public interface PortDecorator {
    /** Wraps nothing. */
    PortDecorator NONE = new PortDecorator() {};

    default Clock clock(Clock real) {
        return real;
    }

    default JournalLog journal(JournalLog real) {
        return real;
    }

    default PeerTransport transport(PeerTransport real) {
        return real;
    }

    default MemberPorts ports(MemberPorts real) {
        return real;
    }
}
