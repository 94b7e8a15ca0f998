package io.trivet.transport.port;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.hazelcast.instance.BuildInfoProvider;
import com.hazelcast.version.MemberVersion;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.impl.CodecManager;
import org.junit.jupiter.api.Test;

/** Pins the versions that all nodes of a cluster must share, so that no update of a library changes them unnoticed. */
class LibraryCompatibilityTest {
    private static final String CONSEQUENCE = " Users cannot upgrade to such a release one node at a time:"
            + " they must stop all nodes. If you accept that, say so in the changelog, and change this test.";

    @Test
    void hazelcastKeepsItsMinorVersion() {
        assertEquals(
                "5.7",
                MemberVersion.of(BuildInfoProvider.getBuildInfo().getVersion())
                        .asVersion()
                        .toString(),
                "Open-source Hazelcast refuses nodes with another minor version." + CONSEQUENCE);
    }

    @Test
    void theEventBusKeepsItsWireVersion() {
        byte[] frame = BusFrameDecoderTest.frame(CodecManager.BUFFER_MESSAGE_CODEC, Buffer.buffer());
        assertEquals(
                2,
                frame[Integer.BYTES],
                "The BusFrameFormat of running nodes rejects messages with another wire version." + CONSEQUENCE);
    }
}
