package dev.akkad.server.lab;

import dev.akkad.base.Bytes;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.runtime.environment.MemberPorts;
import dev.akkad.store.records.CheckpointStore;
import dev.akkad.store.state.TableStore;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Decorates a member's ports with named points, store faults and actor faults. */
final class LabPorts {
    private final MemberPorts real;
    private final Points points;
    private final DiskFault store;
    private final LeadershipListener leadership;

    /** Notified when this member gains or loses leadership. */
    @FunctionalInterface
    interface LeadershipListener {
        void leads(boolean leads);
    }

    private LabPorts(MemberPorts real, Points points, DiskFault store, LeadershipListener leadership) {
        this.real = real;
        this.points = points;
        this.store = store;
        this.leadership = leadership;
    }

    static MemberPorts around(
            MemberPorts real, Points points, DiskFault store, LabActors actors, LeadershipListener leadership) {
        LabPorts ports = new LabPorts(real, points, store, leadership);
        return new MemberPorts(ports.incoming(), ports.stores(), ports.upkeep(), ports.cluster(), real.fatal(), actors);
    }

    private MemberPorts.Incoming incoming() {
        return new MemberPorts.Incoming() {
            @Override
            public CheckpointStore.Incoming open(long index) throws IOException {
                return new Received(real.incoming().open(index));
            }

            @Override
            public void discard(Set<Long> wanted) throws IOException {
                real.incoming().discard(wanted);
            }
        };
    }

    private final class Received implements CheckpointStore.Incoming {
        private final CheckpointStore.Incoming target;

        private Received(CheckpointStore.Incoming target) {
            this.target = target;
        }

        @Override
        public void append(Bytes piece) throws IOException {
            target.append(piece);
        }

        @Override
        public void complete(long index, long term) throws IOException {
            points.hit(Point.RAFT_BEFORE_SAVE_SNAP);
            target.complete(index, term);
            points.hit(Point.RAFT_AFTER_SAVE_SNAP);
        }

        @Override
        public void close() throws IOException {
            target.close();
        }
    }

    private MemberPorts.StoreSource stores() {
        return new MemberPorts.StoreSource() {
            private volatile boolean isFromSnapshot;

            @Override
            public CheckpointStore open() throws IOException {
                if (isFromSnapshot) {
                    isFromSnapshot = false;
                    points.hit(Point.APPLY_BEFORE_OPEN_SNAPSHOT);
                }
                return new LabStore(real.stores().open(), store, points);
            }

            @Override
            public void adopt(long index) throws IOException {
                points.hit(Point.RAFT_BEFORE_APPLY_SNAP);
                real.stores().adopt(index);
                isFromSnapshot = true;
                points.hit(Point.RAFT_AFTER_APPLY_SNAP);
            }
        };
    }

    private MemberPorts.Upkeep upkeep() {
        return new MemberPorts.Upkeep() {
            @Override
            public boolean reclaim() throws IOException {
                return real.upkeep().reclaim();
            }

            @Override
            public void measure() throws IOException {
                real.upkeep().measure();
            }

            @Override
            public boolean hasAmpleSpace() {
                return real.upkeep().hasAmpleSpace();
            }

            @Override
            public TableStore.Steps defragment() throws IOException {
                points.hit(Point.DEFRAG_BEFORE_COPY);
                return real.upkeep().defragment();
            }

            @Override
            public boolean scrub(long bytesMax) throws IOException {
                return real.upkeep().scrub(bytesMax);
            }

            @Override
            public void onDamage(Consumer<IOException> listener) {
                real.upkeep().onDamage(listener);
            }
        };
    }

    private MemberPorts.ClusterView cluster() {
        return new MemberPorts.ClusterView() {
            @Override
            public void leaderChanged(long leader, boolean selfLeads) {
                leadership.leads(selfLeads);
                real.cluster().leaderChanged(leader, selfLeads);
            }

            @Override
            public void membersChanged(List<MemberRecord> members) {
                real.cluster().membersChanged(members);
            }
        };
    }
}
