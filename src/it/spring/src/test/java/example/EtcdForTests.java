package example;

import dev.akkad.embed.AkkadCluster;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.test.context.DynamicPropertyRegistrar;

/** The cluster lives as long as its context, cached or not. */
@TestConfiguration(proxyBeanMethods = false)
class EtcdForTests {
    @Bean
    AkkadCluster etcd() {
        return AkkadCluster.start();
    }

    @Bean
    DynamicPropertyRegistrar address(AkkadCluster etcd) {
        return properties -> properties.add("app.etcd", etcd::connectString);
    }
}
