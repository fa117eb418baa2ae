package dev.akkad.ctl.bench;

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
}
