package dev.akkad.sim.engine;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.member.DiskPorts;
import dev.akkad.member.HostedMember;
import dev.akkad.server.MemberWiring;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.store.DataDir;
import dev.akkad.store.directory.Identity;
import dev.akkad.store.level.LevelDriver;
import java.io.IOException;
import java.util.Optional;

/** A server's data directory, opened with the Java driver of LevelDB. */
record DirectoryVolume(ServerSettings settings, Identity identity) implements Volume {
    @Override
    public Opened open() throws IOException {
        DataDir directory = DataDir.open(
                settings.dataDir(), null, MemberWiring.directory(settings).withDriver(LevelDriver.JAVA));
        try {
            Optional<Identity> known = directory.identity();
            if (known.isEmpty()) {
                directory.found(identity);
                directory.restoredFrom(Lineage.NO_SNAPSHOT);
            } else if (!known.get().equals(identity)) {
                throw new IOException(settings.dataDir() + " holds " + known.get()
                        + ", which was not founded as an embedded cluster of this size");
            }
            HostedMember hosted = Volume.host(MemberWiring.settings(settings, identity), directory.space()::low);
            DiskPorts ports = new DiskPorts(directory, directory.openJournal(), hosted);
            return new Opened(hosted, ports.journal(), ports, ports, ports, ports);
        } catch (IOException | RuntimeException e) {
            directory.close();
            throw e;
        }
    }
}
