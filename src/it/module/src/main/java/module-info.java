module example {
    requires jetcd.core;
}
