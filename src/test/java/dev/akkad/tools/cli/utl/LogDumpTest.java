package dev.akkad.tools.cli.utl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.raft.ConfigChange;
import dev.akkad.raft.Membership;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LogDumpTest {
    @Test
    void aMembershipShowsItsWitness() {
        Membership alone = Membership.ofVoters(List.of(1L, 2L))
                .after(new ConfigChange(ConfigChange.Type.WITNESS, 0xab, Bytes.EMPTY), 5)
                .after(new ConfigChange(ConfigChange.Type.ALONE, 2, Bytes.EMPTY), 9);

        assertThat(LogDump.membership(alone).replace('"', '\''))
                .isEqualTo("'voters':['1'],'learners':['2'],'witness':{'id':'ab','lastChange':'TAKEOVER',"
                        + "'changeIndex':9,'pairingIndex':5,'absent':'2'}");
    }
}
