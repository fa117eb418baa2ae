open module example {
    requires dev.akkad.embed;
    requires io.grpc;
    requires jetcd.core;
    requires org.junit.jupiter.api;
}
