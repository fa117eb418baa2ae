package app;

import dev.akkad.embed.AkkadCluster;
import dev.akkad.embed.jetcd.Etcd;
import dev.akkad.embed.jetcd.EtcdCluster;
import java.io.IOException;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Path;

/** Reaches many of the engine's libraries, with nothing but the JDK and akkad-embed. */
public class Main {
    public static void main(String[] arguments) throws IOException {
        AkkadCluster.builder().withNodes(3).withSsl(true).withDataDirectory(Path.of(arguments[0])).start().close();
        try (EtcdCluster etcd = Etcd.builder().build()) {
            etcd.start();
            URI endpoint = etcd.clientEndpoints().get(0);
            URLConnection put = endpoint.resolve("/v3/kv/put").toURL().openConnection();
            put.setDoOutput(true);
            put.getOutputStream().write("{\"key\":\"aw==\"}".getBytes());
            put.getInputStream().transferTo(System.out);
            endpoint.resolve("/metrics").toURL().openStream().transferTo(System.out);
        }
    }
}
