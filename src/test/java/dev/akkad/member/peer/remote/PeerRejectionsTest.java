package dev.akkad.member.peer.remote;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

final class PeerRejectionsTest {
    private final Logger logger = (Logger) LoggerFactory.getLogger(PeerRejections.class);
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private final PeerRejections rejections = new PeerRejections(() -> 1);

    @BeforeEach
    void listen() {
        lines.start();
        logger.addAppender(lines);
    }

    @AfterEach
    void leave() {
        logger.detachAppender(lines);
    }

    private void heard(long cluster, String address) {
        rejections.onOtherCluster(address, 0xb, cluster, 0xa, 0xc1);
    }

    @Test
    void aMemberOfAnotherClusterIsLoggedWithBothIds() {
        heard(0xc2, "h:1");

        assertThat(lines.list).singleElement().satisfies(line -> {
            assertThat(line.getMessage()).isEqualTo("request cluster ID mismatch");
            assertThat(line.getKeyValuePairs())
                    .extracting(pair -> pair.key + "=" + pair.value)
                    .contains("local-member-cluster-id=c1", "remote-peer-cluster-id=c2", "remote-peer=h:1");
        });
    }

    @Test
    void repeatedRejectionsDoNotFloodTheLog() {
        for (int i = 0; i < 1_000; i++) {
            heard(0xc2, "h:1");
        }
        assertThat(lines.list).hasSize(1);

        for (int i = 0; i < 1_000; i++) {
            heard(0xc3 + i, "h:1");
        }
        assertThat(lines.list).hasSizeBetween(2, 10);
    }
}
