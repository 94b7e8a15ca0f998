package io.trivet.http.server;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpUtil;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Two parsers that disagree about a request would let an attacker smuggle another request past a proxy. */
class FastRequestTest {

    private static final List<String> VALID = List.of(
            "GET /v1/kv/a?timeout=1s HTTP/1.1\r\nHost: h\r\nConnection: keep-alive\r\n\r\n",
            "PUT /v1/kv/a HTTP/1.1\r\nHost: h\r\nContent-Length: 5\r\nIf-Match: *\r\n\r\n0\r\n\r\n",
            "DELETE /v1/kv/a HTTP/1.1\r\nhost: h\r\n\r\n");

    private static final List<String> INSERTIONS = List.of(
            "",
            "\r",
            "\n",
            "\r\n",
            " ",
            "\t",
            ":",
            "0",
            "+",
            "-",
            "\0",
            "é",
            "x",
            ",",
            "Content-Length: 5\r\n",
            "content-length: 0\r\n",
            "transfer-encoding: chunked\r\n",
            "Connection: close\r\n",
            "A: \r\n");

    @Test
    void acceptsOnlyWhatNettyReadsTheSameWay() {
        Random random = new Random(1);
        int accepted = 0;
        for (int i = 0; i < 100_000; i++) {
            StringBuilder text = new StringBuilder(VALID.get(i % VALID.size()));
            for (int edits = 1 + random.nextInt(2); edits > 0; edits--) {
                int at = random.nextInt(text.length() + 1);
                text.replace(at, at + random.nextInt(3), INSERTIONS.get(random.nextInt(INSERTIONS.size())));
            }
            byte[] bytes = text.toString().getBytes(StandardCharsets.ISO_8859_1);
            Optional<FastRequest> parsed = FastRequest.parse(bytes, Integer.MAX_VALUE);
            parsed.ifPresent(request -> assertNettyAgrees(request, bytes, text.toString()));
            accepted += parsed.isPresent() ? 1 : 0;
        }
        assertTrue(accepted > 1_000, "accepted only " + accepted);
    }

    private static void assertNettyAgrees(FastRequest fast, byte[] bytes, String text) {
        EmbeddedChannel channel = new EmbeddedChannel(new HttpRequestDecoder(), new HttpObjectAggregator(1_000));
        channel.writeInbound(Unpooled.wrappedBuffer(bytes));
        assertEquals(1, channel.inboundMessages().size(), text);
        FullHttpRequest netty = (FullHttpRequest) channel.inboundMessages().peek();
        assertTrue(netty.decoderResult().isSuccess() && HttpUtil.isKeepAlive(netty), text);
        assertEquals(netty.method() + " " + netty.uri(), fast.method() + " " + fast.uri(), text);
        assertArrayEquals(ByteBufUtil.getBytes(netty.content()), fast.body(), text);
        assertEquals(
                withoutLength(netty.headers().entries()),
                withoutLength(fast.headers().entries()),
                text);
        channel.finishAndReleaseAll();
    }

    /** Netty rewrites the length. */
    private static List<String> withoutLength(List<Map.Entry<String, String>> headers) {
        return headers.stream()
                .filter(header -> !header.getKey().equalsIgnoreCase("Content-Length"))
                .map(header -> header.getKey() + "=" + header.getValue())
                .toList();
    }
}
