package dev.akkad.bench;

/** Takes measurements at the start and the end of the measured window. Called on the main thread. */
public interface Probe {
    Probe NONE = new Probe() {
        @Override
        public void windowBegins() {}

        @Override
        public void windowEnds() {}
    };

    void windowBegins();

    void windowEnds();

    default Probe and(Probe other) {
        Probe first = this;
        return new Probe() {
            @Override
            public void windowBegins() {
                first.windowBegins();
                other.windowBegins();
            }

            @Override
            public void windowEnds() {
                first.windowEnds();
                other.windowEnds();
            }
        };
    }
}
