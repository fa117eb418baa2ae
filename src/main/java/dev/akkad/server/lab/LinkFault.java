package dev.akkad.server.lab;

/**
 * The fault on one direction of one link.
 *
 * @param lossPercent the share of messages that are dropped; 100 = the link is cut
 * @param delayNanos the delay of the other messages
 */
record LinkFault(int lossPercent, long delayNanos) {
    static final LinkFault NONE = new LinkFault(0, 0);

    LinkFault withLoss(int percent) {
        return new LinkFault(percent, delayNanos);
    }

    LinkFault withDelay(long nanos) {
        return new LinkFault(lossPercent, nanos);
    }
}
