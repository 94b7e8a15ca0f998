package io.trivet.backup.storage;

import com.github.davidmoten.aws.lw.client.Client;
import com.github.davidmoten.aws.lw.client.Credentials;
import com.github.davidmoten.aws.lw.client.MaxAttemptsExceededException;
import com.github.davidmoten.aws.lw.client.Request;
import com.github.davidmoten.aws.lw.client.Response;
import com.github.davidmoten.aws.lw.client.ResponseInputStream;
import com.github.davidmoten.aws.lw.client.xml.XmlElement;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sends signed requests to one bucket, and retries them. The standard variables of AWS configure it. */
final class S3Bucket {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final long REQUEST_MINUTES = 3;

    /** The pauses between these attempts add up to 7.5 s. */
    private static final int ATTEMPTS = 5;

    private static final long FIRST_PAUSE_MILLIS = 500;

    /** These limits are twice the size of a block, and of a page with 1,000 of the longest keys. */
    private static final int MAX_RESPONSE_BYTES = 16 << 20;

    private static final int MAX_XML_BYTES = 3 << 20;

    private final String url;
    private final Client signer;
    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(CONNECT_TIMEOUT)
            .build();

    S3Bucket(String bucket, Map<String, String> environment) {
        String region =
                variable(environment, "AWS_REGION", "AWS_DEFAULT_REGION").orElse("us-east-1");
        url = urlOf(bucket, region, environment);
        signer = Client.s3()
                .region(region)
                .credentials(credentials(environment))
                .baseUrlFactory((service, anyRegion) -> url)
                .httpClient((target, method, headers, body, connectMillis, readMillis) ->
                        exchange(target, method, headers, body))
                .retryStatusCodes(408, 429, 500, 502, 503, 504)
                .retryMaxAttempts(ATTEMPTS)
                .retryInitialInterval(FIRST_PAUSE_MILLIS, TimeUnit.MILLISECONDS)
                .build();
    }

    static String urlOf(String bucket, String region, Map<String, String> environment) {
        Optional<String> endpoint = variable(environment, "AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL");
        if (endpoint.isEmpty()) {
            String host = "s3." + region + ".amazonaws.com";
            // The certificate of AWS does not cover a bucket with dots as a host name.
            return bucket.contains(".") ? "https://" + host + "/" + bucket : "https://" + bucket + "." + host;
        }
        if (!endpoint.get().matches("https?://[\\w.:\\[\\]-]+/?")) {
            throw new IllegalArgumentException("AWS_ENDPOINT_URL must be a URL such as https://s3.example.com:9000.");
        }
        // The header Host omits a default port, so the signature must omit it too.
        return endpoint.get().replaceFirst("/$", "").replaceFirst("^(https:.*):443$|^(http:.*):80$", "$1$2") + "/"
                + bucket;
    }

    private static Credentials credentials(Map<String, String> environment) {
        Optional<String> id = variable(environment, "AWS_ACCESS_KEY_ID");
        Optional<String> secret = variable(environment, "AWS_SECRET_ACCESS_KEY");
        if (id.isEmpty() || secret.isEmpty()) {
            throw new IllegalArgumentException("S3 needs the variables AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY."
                    + " For a profile or a role, first run: eval \"$(aws configure export-credentials --format env)\"");
        }
        Optional<String> session = variable(environment, "AWS_SESSION_TOKEN");
        // The error for an invalid header would show the token.
        if (!session.orElse("").matches("[ -~]*")) {
            throw new IllegalArgumentException("AWS_SESSION_TOKEN must be one line of ASCII text.");
        }
        return session.map(token -> Credentials.of(id.get(), secret.get(), token))
                .orElseGet(() -> Credentials.of(id.get(), secret.get()));
    }

    private static Optional<String> variable(Map<String, String> environment, String... names) {
        return Stream.of(names)
                .map(name -> environment.getOrDefault(name, "").strip())
                .filter(value -> !value.isEmpty())
                .findFirst();
    }

    /** An empty key means the bucket itself. */
    Request request(String key) {
        return signer.path(key);
    }

    /** Returns the response with any status. */
    Response send(Request request) throws IOException {
        try (ResponseInputStream response = request.responseInputStream()) {
            return new Response(response.headers(), response.readAllBytes(), response.statusCode());
        } catch (MaxAttemptsExceededException failed) {
            throw new IOException(url + " does not answer (" + failed.getCause().getMessage() + ")", failed);
        }
    }

    /** S3 can report an error with the status 200, so this method also checks the document. */
    XmlElement sendForXml(Request request, String expectedName) throws IOException {
        Response response = send(request);
        return parse(response)
                .filter(xml -> response.isOk() && xml.name().equals(expectedName))
                .orElseThrow(() -> refusal(response));
    }

    String field(XmlElement parent, String name) throws IOException {
        require(!parent.childrenWithName(name).isEmpty(), "without the field " + name);
        return parent.content(name);
    }

    void require(boolean valid, String fault) throws IOException {
        if (!valid) {
            throw new IOException(url + " answers " + fault);
        }
    }

    IOException refusal(Response response) {
        String reason = parse(response).stream()
                .flatMap(error -> error.children().stream())
                .filter(field -> field.name().equals("Code") || field.name().equals("Message"))
                .map(field -> ", " + field.content().replaceFirst("\\.$", ""))
                .collect(Collectors.joining());
        return new IOException(url + " answers " + response.statusCode() + reason);
    }

    private static Optional<XmlElement> parse(Response response) {
        try {
            return Optional.of(response)
                    .filter(any -> response.content().length <= MAX_XML_BYTES)
                    .map(any -> XmlElement.parse(response.contentUtf8()));
        } catch (RuntimeException | StackOverflowError notXml) {
            // The parser has no limit for the depth of a document.
            return Optional.empty();
        }
    }

    /**
     * Replaces the library's HTTP client, which can wait forever during an upload. This method reads the whole body, so
     * the retries also cover a download that breaks.
     */
    private ResponseInputStream exchange(URL target, String method, Map<String, String> headers, byte[] body)
            throws IOException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(target.toString()))
                .method(method, body == null ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(body));
        headers.forEach((name, value) -> {
            if (!name.equalsIgnoreCase("host") && !name.equalsIgnoreCase("content-length")) {
                request.header(name, value);
            }
        });
        ByteArrayOutputStream received = new ByteArrayOutputStream();
        CompletableFuture<HttpResponse<Void>> pending =
                http.sendAsync(request.build(), BodyHandlers.ofByteArrayConsumer(chunk -> {
                    chunk.ifPresent(received::writeBytes);
                    if (received.size() > MAX_RESPONSE_BYTES) {
                        throw new IllegalStateException("its response is far larger than requested");
                    }
                }));
        try {
            HttpResponse<Void> response = pending.get(REQUEST_MINUTES, TimeUnit.MINUTES);
            return new ResponseInputStream(
                    () -> {},
                    response.statusCode(),
                    response.headers().map(),
                    new ByteArrayInputStream(received.toByteArray()));
        } catch (ExecutionException failed) {
            Throwable cause = failed.getCause();
            throw new IOException(cause.getMessage() == null ? "cannot connect" : cause.getMessage(), cause);
        } catch (TimeoutException late) {
            throw new IOException("no response for " + REQUEST_MINUTES + " minutes", late);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        } finally {
            pending.cancel(true);
        }
    }
}
