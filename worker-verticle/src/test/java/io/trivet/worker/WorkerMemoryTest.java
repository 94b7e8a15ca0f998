package io.trivet.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WorkerMemoryTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # All sizes are MiB.        | total | heap | direct | own   | requested | cache
            own PostgreSQL              | 2048  | 512  | 99999  | true  |           | 293
            a large node                | 16384 | 1024 | 99999  | true  |           | 4096
            external PostgreSQL         | 2048  | 820  | 99999  | false |           | 514
            a heap that takes all       | 1024  | 900  | 99999  | false |           | 16
            a smaller request           | 2048  | 512  | 99999  | true  | 0         | 0
            a request beyond the memory | 2048  | 512  | 99999  | true  | 1000      | 293
            no limit                    |       | 4096 | 99999  | false |           | 64
            a request without a limit   |       | 4096 | 99999  | false | 2000      | 1024
            vertx run                   | 4096  | 512  | 512    | false |           | 128
            """)
    void theCacheGetsWhatIsLeft(
            String name, Long total, long heap, long direct, boolean own, Long requested, long cache) {
        WorkerMemory memory = new WorkerMemory(bytes(total), heap << 20, direct << 20, own);
        assertEquals(cache, memory.cacheBytes(bytes(requested)) >> 20);
    }

    @Test
    void theLogNamesEachShare() {
        assertEquals(
                "Memory: 2048 MiB. The heap gets 512 MiB, the key cache 293 MiB, PostgreSQL 682 MiB.",
                new WorkerMemory(bytes(2048L), 512 << 20, 0, true).describe(293 << 20));
        assertEquals(
                "Memory: no limit. The heap gets 512 MiB, the key cache 64 MiB.",
                new WorkerMemory(Optional.empty(), 512 << 20, 0, true).describe(64 << 20));
    }

    private static Optional<Long> bytes(Long mebibytes) {
        return Optional.ofNullable(mebibytes).map(size -> size << 20);
    }
}
