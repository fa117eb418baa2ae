package dev.akkad.api.console.playground;

/** Why a request of the playground was not carried out. */
final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** That of the HTTP response. */
    final int status;

    Refusal(int status, String reason) {
        super(reason);
        this.status = status;
    }
}
