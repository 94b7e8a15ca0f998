package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One connection of an {@link HttpLoad}. It never blocks, so one thread can drive hundreds of them. */
final class LoadClient {
    private static final Pattern HEAD = Pattern.compile("(?is)content-length: (\\d+).*?\r\n\r\n");
    private static final int KEPT_BYTES = 2_000;

    /** On loopback, the kernel would otherwise take megabytes that the client has not read. */
    private static final int STALLED_BUFFER_BYTES = 2 << 10;

    enum Habit {
        /** Reads its response, and then disconnects. */
        ORDINARY,
        /** Disconnects within a few steps, wherever its request is by then. */
        HANGS_UP,
        STOPS_SENDING,
        NEVER_READS,
        /** Sends its request twice without waiting, and disconnects after the first response. */
        PIPELINES
    }

    private final SocketChannel channel = SocketChannel.open();
    private final StringBuilder responseStart = new StringBuilder();
    private final ByteBuffer unsent;
    private final int lastStep;
    private long receivedBytes;

    LoadClient(Selector selector, int port, byte[] request, Habit habit, int step, Random random) throws IOException {
        unsent = switch (habit) {
            case STOPS_SENDING -> ByteBuffer.wrap(request, 0, request.length - 1 - random.nextInt(request.length / 4));
            case PIPELINES ->
                ByteBuffer.allocate(2 * request.length)
                        .put(request)
                        .put(request)
                        .flip();
            default -> ByteBuffer.wrap(request);
        };
        lastStep = step + random.nextInt(habit == Habit.HANGS_UP ? 8 : HttpLoad.STEPS);
        if (habit == Habit.NEVER_READS) {
            channel.setOption(StandardSocketOptions.SO_RCVBUF, STALLED_BUFFER_BYTES);
        }
        // With 0, the connection ends with a reset.
        channel.setOption(StandardSocketOptions.SO_LINGER, random.nextBoolean() ? 0 : -1);
        try {
            channel.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            int reads = habit == Habit.NEVER_READS ? 0 : SelectionKey.OP_READ;
            channel.configureBlocking(false).register(selector, SelectionKey.OP_WRITE | reads, this);
        } catch (IOException closedByServer) {
            close();
        }
    }

    void onReady(SelectionKey key, ByteBuffer buffer) throws IOException {
        try {
            if (key.isWritable() && channel.write(unsent) >= 0 && !unsent.hasRemaining()) {
                key.interestOpsAnd(~SelectionKey.OP_WRITE);
            }
            if (key.isReadable() && (channel.read(buffer.clear()) < 0 || completesResponse(buffer.flip()))) {
                close();
            }
        } catch (IOException closedByServer) {
            close();
        }
    }

    private boolean completesResponse(ByteBuffer bytes) {
        receivedBytes += bytes.limit();
        int kept = Math.min(bytes.limit(), KEPT_BYTES - responseStart.length());
        responseStart.append(new String(bytes.array(), 0, kept, StandardCharsets.ISO_8859_1));
        Matcher head = HEAD.matcher(responseStart);
        if (!head.find() || receivedBytes < head.end() + Long.parseLong(head.group(1))) {
            return false;
        }
        int end = Math.min(responseStart.length(), head.end() + Integer.parseInt(head.group(1)));
        String response = responseStart.substring(0, end);
        boolean isOverloaded = response.startsWith("HTTP/1.1 503") && response.contains("problem:overloaded");
        assertTrue(!isOverloaded || response.contains("\"limit\":"), () -> "no limit is named in " + response);
        return true;
    }

    void onStep(int step) throws IOException {
        if (step >= lastStep) {
            close();
        }
    }

    void close() throws IOException {
        channel.close();
    }
}
