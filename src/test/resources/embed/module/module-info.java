module app {
    requires dev.akkad.embed;
}
