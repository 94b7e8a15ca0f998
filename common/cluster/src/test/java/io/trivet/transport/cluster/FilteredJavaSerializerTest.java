package io.trivet.transport.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.ClusterState;
import com.hazelcast.cluster.impl.MemberImpl;
import com.hazelcast.config.SerializationConfig;
import com.hazelcast.core.MemberLeftException;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.SerializationService;
import com.hazelcast.internal.serialization.impl.DefaultSerializationServiceBuilder;
import com.hazelcast.nio.serialization.HazelcastSerializationException;
import com.hazelcast.version.MemberVersion;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.net.URI;
import java.time.Duration;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class FilteredJavaSerializerTest {
    private static SerializationService service;

    @BeforeAll
    static void configureLikeANode() throws IOException {
        ClusterSettings settings = new ClusterSettings(
                "test", "127.0.0.1", 1, List.of(), Optional.of(0), Duration.ofSeconds(5), ClusterTlsSettings.DEFAULT);
        SerializationConfig config = HazelcastConfigFactory.create(
                        settings, AdvertisedAddress.resolve("127.0.0.1"), "session", NodeDiscoveryIT.FIRST_ATTEMPT, 1)
                .getSerializationConfig();
        service = new DefaultSerializationServiceBuilder().setConfig(config).build();
    }

    private static void assertRejected(Data data) {
        assertThrows(HazelcastSerializationException.class, () -> service.toObject(data));
    }

    @Test
    void enumsAndExceptionsOfHazelcastPass() throws IOException {
        Exception left =
                new MemberLeftException(new MemberImpl(new Address("127.0.0.1", 1), MemberVersion.of(5, 7, 0), false));
        left.addSuppressed(new IllegalStateException(new IOException("cause")));
        for (Object sent : List.of(left, ClusterState.ACTIVE, Collections.emptySet())) {
            assertEquals(sent.toString(), service.toObject(service.toData(sent)).toString());
        }
    }

    @Test
    void flatCollectionsPass() {
        for (Object sent : List.of(
                Collections.singletonList(UUID.randomUUID()),
                Collections.singletonMap("a", 1L),
                Collections.unmodifiableList(new ArrayList<>(List.of(1, 2))),
                Collections.unmodifiableSet(new LinkedHashSet<>(List.of(1, 2))),
                Collections.unmodifiableMap(new HashMap<>(Map.of("a", ClusterState.ACTIVE))),
                List.of(1, 2, 3),
                Set.of(1),
                Map.of("a", 1))) {
            assertEquals(sent, service.toObject(service.toData(sent)));
        }
    }

    /** With shared members, each further level would multiply the time for the hash code. */
    @Test
    void nestedCollectionsAreRejected() {
        List<Object> shared = new ArrayList<>(List.of(1));
        assertRejected(service.toData(Collections.unmodifiableList(new ArrayList<>(List.of(shared, shared)))));
        assertRejected(service.toData(Collections.unmodifiableSet(new HashSet<>(Set.of(Set.of(1))))));
        assertRejected(service.toData(Collections.singletonMap(shared, 1)));
        assertRejected(service.toData(Collections.singletonMap(1, Map.of())));
        assertRejected(service.toData(Collections.singleton(new AbstractMap.SimpleEntry<>(shared, shared))));
    }

    @Test
    void aSecondHashTableIsRejected() {
        Object[] tables = {new HashSet<>(Set.of(1)), new HashMap<>(Map.of(1, 2))};
        assertRejected(service.toData(Collections.singleton(tables)));
    }

    @Test
    void otherClassesAreRejected() {
        assertRejected(service.toData(Collections.singleton(URI.create("urn:a"))));
    }

    @Test
    void largeArraysAreRejected() {
        assertRejected(service.toData(Collections.singleton(new long[5_000])));
    }

    @Test
    void deepNestingIsRejected() {
        Object nested = Stream.<Object>iterate("", inner -> new Object[] {inner})
                .skip(30)
                .findFirst()
                .orElseThrow();
        assertRejected(service.toData(Collections.singleton(nested)));
    }

    @Test
    void tooManyReferencesAreRejected() {
        assertRejected(service.toData(Collections.singleton(new int[300][300][0])));
    }

    @Test
    void theUnfilteredSerializerOfHazelcastIsOff() {
        SerializationService plain = new DefaultSerializationServiceBuilder().build();
        assertRejected(plain.toData(ClusterState.ACTIVE));
        assertRejected(plain.toData(new long[1][1]));
    }

    @Test
    void anEmbeddingApplicationIsNotRestricted() {
        assertNull(ObjectInputFilter.Config.getSerialFilter());
    }
}
