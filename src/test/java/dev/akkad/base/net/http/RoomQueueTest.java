package dev.akkad.base.net.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RoomQueueTest {
    private final RoomQueue queue = new RoomQueue();
    private final List<String> served = new ArrayList<>();
    private boolean hasRoom;

    /** It fills the socket each time, and has more to send. */
    private final class Download implements RoomQueue.Waiter {
        @Override
        public boolean offerRoom() {
            if (!send("download")) {
                return false;
            }
            hasRoom = false;
            queue.add(this);
            return true;
        }
    }

    private boolean send(String name) {
        if (hasRoom) {
            served.add(name);
        }
        return hasRoom;
    }

    private void makeRoom() {
        hasRoom = true;
        queue.offer();
    }

    @Test
    void aStreamThatFillsTheSocketWaitsBehindTheOthers() {
        queue.add(new Download());
        queue.add(() -> send("keep-alive"));
        queue.add(() -> send("watch"));

        makeRoom();
        makeRoom();

        assertThat(served).containsExactly("download", "keep-alive", "watch", "download");
    }

    @Test
    void roomThatAWaiterMakesIsOfferedToThoseBeforeIt() {
        queue.add(() -> send("first"));
        queue.add(() -> {
            makeRoom();
            return true;
        });

        queue.offer();

        assertThat(served).containsExactly("first");
    }
}
