package dev.akkad.sim.engine;

import dev.akkad.member.runtime.environment.MemberPorts;
import dev.akkad.member.runtime.environment.MemoryPorts;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.store.memory.DataDirectory;
import dev.akkad.store.memory.Disk;
import dev.akkad.store.memory.DiskListener;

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
        MemoryPorts ports = new MemoryPorts(directory);
        return new Opened(
                Volume.host(settings, () -> false),
                directory.journal(),
                ports,
                ports,
                MemberPorts.Upkeep.NONE,
                disk::letGo);
    }
}
