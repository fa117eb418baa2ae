package dev.akkad.member.runtime.environment;

import dev.akkad.store.memory.DataDirectory;
import dev.akkad.store.records.CheckpointStore;
import java.io.IOException;
import java.util.Set;

/** A member's ports to a disk in memory, for the simulation and embedded clusters. */
public record MemoryPorts(DataDirectory directory) implements MemberPorts.Incoming, MemberPorts.StoreSource {
    @Override
    public CheckpointStore open() throws IOException {
        return directory.openStore();
    }

    @Override
    public void adopt(long index) throws IOException {
        directory.adopt(index);
    }

    @Override
    public CheckpointStore.Incoming open(long index) throws IOException {
        return directory.incoming();
    }

    @Override
    public void discard(Set<Long> wanted) throws IOException {
        directory.discard(wanted);
    }
}
