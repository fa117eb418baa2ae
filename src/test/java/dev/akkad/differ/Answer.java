package dev.akkad.differ;

import com.google.protobuf.Message;
import io.grpc.Status;

/** A server's response to one call. */
sealed interface Answer {
    /** A message. */
    record Given(Message message) implements Answer {
        @Override
        public String toString() {
            return Text.of(message);
        }
    }

    /** An error; clients depend on both its code and its exact text. */
    record Refused(Status.Code code, String text) implements Answer {
        static Refused of(Status status) {
            return new Refused(status.getCode(), status.getDescription() == null ? "" : status.getDescription());
        }

        @Override
        public String toString() {
            return code + " \"" + text + "\"";
        }
    }
}
