package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import org.junit.jupiter.api.Test;

@QuarkusTest
@WithTestResource(Etcd.class)
class SettingsTest {
    @Inject
    Settings settings;

    @Test
    void aSettingIsStored() {
        settings.set("colour", "green");
        assertEquals("green", settings.get("colour"));
    }
}
