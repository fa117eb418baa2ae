package dev.akkad.engine;

import dev.akkad.member.MemberSettings;
import dev.akkad.member.state.MemberPorts;
import dev.akkad.store.CheckpointStore;
import dev.akkad.store.memory.DataDirectory;
import dev.akkad.store.memory.Disk;
import dev.akkad.store.memory.DiskListener;
import java.io.IOException;
import java.util.Set;

/** A volume on the heap. It keeps what was made durable, and nothing else, as a disk does. */
final class MemoryVolume implements Volume {
    private final Disk disk = new Disk(new DiskListener() {});
    private final MemberSettings settings;

    MemoryVolume(MemberSettings settings) {
        this.settings = settings;
    }

    @Override
    public Opened open() {
        DataDirectory directory = disk.open();
        Ports ports = new Ports(directory);
        return new Opened(
                Volume.host(settings, () -> false), directory.journal(), ports, ports, () -> {}, () -> {}, disk::letGo);
    }

    private record Ports(DataDirectory directory) implements MemberPorts.Incoming, MemberPorts.StoreSource {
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
}
