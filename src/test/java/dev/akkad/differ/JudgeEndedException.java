package dev.akkad.differ;

import java.io.Serial;

/** The judge crashed on a request, as a real etcd does on some sequences. Earlier comparisons still count. */
final class JudgeEndedException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    JudgeEndedException(Answer answer) {
        super(answer.toString());
    }
}
