package io.trivet.operator;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/**
 * Replaces each oversized spec with null before the Kubernetes client parses a response. Parsed JSON is many times
 * larger than its text, so a check in the reconciler would come too late. The resource's definition cannot limit the
 * size of a pod template.
 */
final class SpecSizeLimit extends KubernetesSerialization {
    private static final int MAX_KIB = 256;
    private static final int MAX_VALUES = 5000;
    private static final int MAX_DEPTH = 50;
    private static final String KIND = HasMetadata.getKind(ClusterResource.class);

    static final String REFUSAL = "The spec is too large, so the operator neither changes nor repairs this cluster."
            + " Reduce the spec to " + MAX_KIB + " KiB, " + MAX_VALUES + " values and " + MAX_DEPTH + " levels.";

    /** With Jackson's own limits, one resource would make the list of all resources unreadable. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .build())
            .build();

    SpecSizeLimit() {
        super(new ObjectMapper(JSON.copy()), true);
    }

    /** All other forms of this method call this form. */
    @Override
    public <T> T unmarshal(InputStream response, TypeReference<T> type) {
        try (response) {
            return super.unmarshal(new ByteArrayInputStream(withoutOversizedSpecs(response.readAllBytes())), type);
        } catch (IOException failure) {
            throw KubernetesClientException.launderThrowable(failure);
        }
    }

    private static byte[] withoutOversizedSpecs(byte[] json) throws IOException {
        ByteArrayOutputStream result = new ByteArrayOutputStream();
        int copiedUntil = 0;
        try (JsonParser parser = JSON.createParser(json)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                // Kubernetes sorts the fields of a custom resource, so its kind comes before its spec.
                if (token == JsonToken.VALUE_STRING && "kind".equals(parser.currentName())) {
                    parser.assignCurrentValue(parser.getText());
                } else if (token.isStructStart() && isLimited(parser)) {
                    int start = offset(parser);
                    if (!skipAndCheckSize(parser)) {
                        result.write(json, copiedUntil, start - copiedUntil);
                        String replacement = token == JsonToken.START_ARRAY ? "[]" : "null";
                        result.writeBytes(replacement.getBytes(StandardCharsets.UTF_8));
                        copiedUntil = offset(parser) + 1;
                    }
                }
            }
        }
        result.write(json, copiedUntil, json.length - copiedUntil);
        return result.toByteArray();
    }

    /** The managed fields repeat the structure of the spec. The operator does not use them. */
    private static boolean isLimited(JsonParser parser) throws IOException {
        Object kind = parser.getParsingContext().getParent().getCurrentValue();
        return "spec".equals(parser.currentName()) && KIND.equals(kind) || "managedFields".equals(parser.currentName());
    }

    /** Moves to the end of the current object or array, and returns whether it is within the limits. */
    private static boolean skipAndCheckSize(JsonParser parser) throws IOException {
        int start = offset(parser);
        int values = 0;
        int depth = 1;
        int greatestDepth = depth;
        while (depth > 0) {
            JsonToken token = parser.nextValue();
            if (token.isStructEnd()) {
                depth--;
            } else {
                values++;
            }
            if (token.isStructStart()) {
                depth++;
                greatestDepth = Math.max(greatestDepth, depth);
            }
        }
        return values <= MAX_VALUES && greatestDepth <= MAX_DEPTH && offset(parser) - start < MAX_KIB * 1024;
    }

    private static int offset(JsonParser parser) {
        return (int) parser.currentTokenLocation().getByteOffset();
    }
}
