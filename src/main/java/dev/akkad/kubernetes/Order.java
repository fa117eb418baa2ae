package dev.akkad.kubernetes;

import java.util.Locale;

/**
 * The order to begin the cluster anew with one member, the seed. All others then join it empty.
 *
 * @param epoch the cluster's once the order is carried out; later orders have higher ones
 * @param seed the pod's name
 * @param isAutomatic whether the controller gave it, and not an operator; the seed then refuses in any doubt
 * @param generation of the backup; 0 = not chosen
 * @param revision of the backup; 0 = the newest
 * @param directory of the survivor's volume
 * @param replaces whether it holds even if the cluster serves
 * @param discardsNewer whether it holds even if the backup has more than the survivor
 */
record Order(
        long epoch,
        String seed,
        Source source,
        boolean isAutomatic,
        long generation,
        long revision,
        String directory,
        boolean replaces,
        boolean discardsNewer) {
    /** What the seed begins with. */
    enum Source {
        EMPTY,
        BACKUP,
        SURVIVOR;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static Order automatic(long epoch, String seed, Source source) {
        return new Order(epoch, seed, source, true, 0, 0, Holding.IN_PLACE, false, false);
    }

    String describe() {
        return switch (source) {
            case EMPTY -> seed + " is to found an empty cluster";
            case BACKUP -> seed + " is to restore the backup";
            case SURVIVOR -> seed + " is to go on alone with its " + directory;
        };
    }
}
