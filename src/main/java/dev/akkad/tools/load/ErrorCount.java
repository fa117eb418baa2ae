package dev.akkad.tools.load;

/**
 * The errors of one gRPC status.
 *
 * @param firstText the message of the first one
 */
public record ErrorCount(long count, String firstText) {
    public ErrorCount and(ErrorCount more) {
        return new ErrorCount(count + more.count, firstText);
    }
}
