package io.trivet.repository;

import io.trivet.core.limit.LimitName;
import io.trivet.fixture.GeneratedFile;
import java.io.IOException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LimitsDocumentTest {
    @Test
    void theReferenceNamesEveryLimit() throws IOException {
        String rows = Stream.of(LimitName.values())
                .map(name -> "| `%s` | %s | %s |\n".formatted(name.label(), name.counts(), useAtRest(name)))
                .collect(Collectors.joining());

        GeneratedFile.assertPageUpToDate("limits.md", "| Name | Counts the | Use at rest |\n|---|---|---|\n" + rows);
    }

    private static String useAtRest(LimitName name) {
        return switch (name.use()) {
            case WORK -> "0";
            case HELD -> "0 without clients";
            case CACHE -> "may stay";
        };
    }
}
