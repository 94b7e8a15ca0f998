package io.trivet.repository;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.controller.ControllerVerticle;
import io.trivet.fixture.GeneratedFile;
import io.trivet.settings.SettingGroup;
import io.trivet.settings.SettingsTable;
import io.trivet.worker.WorkerVerticle;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps docs/reference/settings.md in line with the code. */
final class SettingsDocumentTest {

    private static List<SettingGroup> groups() {
        return Stream.concat(WorkerVerticle.settings().stream(), ControllerVerticle.settings().stream())
                .distinct()
                .toList();
    }

    @Test
    void thePageListsEverySetting() throws IOException {
        GeneratedFile.assertPageUpToDate("settings.md", SettingsTable.markdown(groups()));
    }

    @Test
    void settingNamesAreUnique() {
        List<String> names = groups().stream()
                .flatMap(group -> group.settings().stream())
                .map(setting -> setting.name())
                .toList();
        assertEquals(names.stream().distinct().toList(), names);
    }
}
