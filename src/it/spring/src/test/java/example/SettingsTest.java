package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;

@SpringBootTest
@Import(EtcdForTests.class)
class SettingsTest {
    @Autowired
    Settings settings;

    @Test
    void aSettingIsStored() {
        settings.set("colour", "green");
        assertEquals("green", settings.get("colour"));
    }
}
