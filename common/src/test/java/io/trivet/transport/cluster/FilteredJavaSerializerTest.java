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
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class FilteredJavaSerializerTest {
    private static SerializationService service;

    @BeforeAll
    static void configureLikeANode() throws IOException {
        ClusterSettings settings = new ClusterSettings(
                "test", "127.0.0.1", 1, List.of(), 0, Duration.ofSeconds(5), ClusterTlsSettings.DEFAULT);
        SerializationConfig config = HazelcastConfigFactory.create(
                        settings,
                        AdvertisedAddress.resolve("127.0.0.1"),
                        "session",
                        NodeDiscoveryTest.FIRST_ATTEMPT,
                        event -> {})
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
    void otherClassesAreRejected() {
        assertRejected(service.toData(Collections.singleton(URI.create("urn:a"))));
    }

    @Test
    void largeArraysAreRejected() {
        assertRejected(service.toData(Collections.singleton(new long[5_000])));
    }

    @Test
    void deepNestingIsRejected() {
        Object nested = Stream.<Object>iterate("", Collections::singleton)
                .skip(30)
                .findFirst()
                .orElseThrow();
        assertRejected(service.toData(nested));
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
