package io.trivet.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.trivet.operator.manifest.ClusterManifests;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PodFactsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        nothing has changed               | a |       | a |       | false
        the spec has changed              | a | 10:00 | b | 10:00 | true
        the first rollout restart         | a |       | a | 10:00 | true
        the pod has restarted             | a | 10:00 | a | 10:00 | false
        the next rollout restart          | a | 10:00 | a | 11:00 | true
        the StatefulSet was created again | a | 10:00 | a |       | false
        """)
    void aPodIsOutdatedAfterAChangeOrARolloutRestart(
            String name, String podHash, String podRestart, String hash, String restart, boolean outdated) {
        assertEquals(outdated, PodFacts.isOutdated(metadata(podHash, podRestart), metadata(hash, restart)), name);
    }

    private static ObjectMeta metadata(String hash, String restart) {
        return new ObjectMetaBuilder()
                .addToAnnotations(ClusterManifests.SPEC_HASH, hash)
                .addToAnnotations("kubectl.kubernetes.io/restartedAt", restart)
                .build();
    }
}
