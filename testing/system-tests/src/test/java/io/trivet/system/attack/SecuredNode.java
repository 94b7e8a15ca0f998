package io.trivet.system.attack;

import io.trivet.fixture.Waits;
import io.trivet.local.tools.HttpAccess;
import io.trivet.local.tools.LocalPorts;
import io.trivet.system.cluster.LocalTestCluster;
import io.trivet.system.cluster.NodeUnderTest;
import io.trivet.system.load.UnretriedLoad;
import io.trivet.tls.ReloadingTls;
import io.trivet.tls.TlsCredentials;
import io.trivet.tls.TlsFiles;
import io.trivet.transport.message.EventBusAddresses;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSocket;

/** The ports and files of a node of {@code deploy/local --secure}, seen from outside its process. */
public record SecuredNode(NodeUnderTest node, int busPort, Path data) {
    public static final String AUDIT_FILE = "audit.log";

    private static final int CLUSTER_PORT_OFFSET = 10_000;
    private static final int BUS_PORT_OFFSET = 15_000;
    private static final int TIMEOUT_MILLIS = (int) UnretriedLoad.TIMEOUT.toMillis();
    private static final Pattern SESSION = Pattern.compile("HazelcastMember .* session=(\\S+)");

    public static List<SecuredNode> allOf(LocalTestCluster cluster) {
        return cluster.nodes().stream()
                .map(node -> new SecuredNode(node, node.port() + BUS_PORT_OFFSET, cluster.data()))
                .toList();
    }

    int clusterPort() {
        return node.port() + CLUSTER_PORT_OFFSET;
    }

    public List<Integer> ports() {
        return List.of(node.port(), clusterPort(), busPort);
    }

    Path certificates() {
        return data.resolve("certs").resolve(node.name());
    }

    private TlsCredentials credentials() {
        return ReloadingTls.load(TlsFiles.directory(node.name(), certificates()))
                .current();
    }

    public BigInteger storedSerial() {
        return credentials().chain().get(0).getSerialNumber();
    }

    /** Makes a full handshake, because a resumed session would report the earlier certificate. */
    public BigInteger presentedSerial(int port) {
        try (SSLSocket socket =
                (SSLSocket) credentials().sslContext().getSocketFactory().createSocket(LocalPorts.HOST, port)) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.startHandshake();
            return ((X509Certificate) socket.getSession().getPeerCertificates()[0]).getSerialNumber();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends a request without a body, such as {@code GET /v1/kv}. */
    public int status(HttpAccess access, String request) {
        String[] words = request.split(" ");
        try {
            HttpURLConnection connection = access.open(node.port(), words[1], TIMEOUT_MILLIS);
            connection.setRequestMethod(words[0]);
            return connection.getResponseCode();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Adds up the metrics whose names match, without their prefix {@code trivet_}. */
    public long metric(HttpAccess access, String regex) {
        try (InputStream body =
                access.open(node.port(), "/metrics", TIMEOUT_MILLIS).getInputStream()) {
            return Pattern.compile("(?m)^trivet_" + regex + "\\b.* (\\S+)$")
                    .matcher(new String(body.readAllBytes(), StandardCharsets.UTF_8))
                    .results()
                    .mapToLong(sample -> (long) Double.parseDouble(sample.group(sample.groupCount())))
                    .reduce(Long::sum)
                    .orElseThrow(() -> new AssertionError(node + " has no metric " + regex));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the event bus address at which the node's current session receives requests. */
    String rpcAddress() {
        // A node can be ready before Hazelcast has joined.
        Waits.awaitInCluster(() -> SESSION.matcher(read("log")).find());
        String session = SESSION.matcher(read("log"))
                .results()
                .reduce((earlier, later) -> later)
                .orElseThrow()
                .group(1);
        return EventBusAddresses.remote(node.name(), session, EventBusAddresses.MAIN_ENDPOINT);
    }

    /** Reads a file in the node's directory. */
    public String read(String file) {
        try {
            return Files.readString(data.resolve(node.name()).resolve(file), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
