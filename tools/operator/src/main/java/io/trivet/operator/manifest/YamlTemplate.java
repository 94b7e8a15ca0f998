package io.trivet.operator.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the YAML files of this package, and fills their placeholders, such as {@code <spec.image>}. It works on the
 * parsed tree, so no value can change the structure.
 */
final class YamlTemplate {
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final Pattern PLACEHOLDER = Pattern.compile("<([A-Za-z.]+)>");

    private YamlTemplate() {}

    static List<ObjectNode> read(String file) {
        try (InputStream in = YamlTemplate.class.getResourceAsStream(file + ".yaml")) {
            return YAML.readerFor(ObjectNode.class).<ObjectNode>readValues(in).readAll();
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    /**
     * Returns a filled copy. A placeholder that stands alone may have any type, and drops its field if it has no value.
     * In a list, a list is inserted element by element.
     */
    static JsonNode fill(JsonNode template, JsonNode values) {
        if (template.isObject()) {
            ObjectNode filled = YAML.createObjectNode();
            template.properties().forEach(field -> filled.set(field.getKey(), fill(field.getValue(), values)));
            return filled.removeIf(JsonNode::isMissingNode);
        }
        if (template.isArray()) {
            ArrayNode filled = YAML.createArrayNode();
            for (JsonNode element : template) {
                JsonNode value = fill(element, values);
                if (value instanceof ArrayNode several) {
                    filled.addAll(several);
                } else if (!value.isMissingNode()) {
                    filled.add(value);
                }
            }
            return filled;
        }
        if (!template.isTextual()) {
            return template;
        }
        Matcher matcher = PLACEHOLDER.matcher(template.asText());
        if (matcher.matches()) {
            return values.at(pointer(matcher.group(1))).deepCopy();
        }
        return new TextNode(matcher.replaceAll(found -> Matcher.quoteReplacement(
                values.requiredAt(pointer(found.group(1))).asText())));
    }

    private static String pointer(String path) {
        return "/" + path.replace('.', '/');
    }

    /** Changes the target like "kubectl patch". Entries of a list with the same name are merged, and null deletes. */
    static JsonNode merge(JsonNode target, JsonNode patch) {
        if (patch.isMissingNode()) {
            return target;
        }
        if (target instanceof ObjectNode object && patch.isObject()) {
            patch.properties()
                    .forEach(field -> object.set(field.getKey(), merge(object.path(field.getKey()), field.getValue())));
            return object.removeNulls();
        }
        if (target instanceof ArrayNode list
                && patch.isArray()
                && !keyOf(list.path(0)).isMissingNode()) {
            for (JsonNode entry : patch) {
                list.valueStream()
                        .filter(old -> keyOf(old).equals(keyOf(entry)))
                        .findFirst()
                        .ifPresentOrElse(old -> merge(old, entry), () -> list.add(entry.<JsonNode>deepCopy()));
            }
            return list;
        }
        return patch.deepCopy();
    }

    /** A volume can be mounted twice, so its name does not identify a mount. */
    private static JsonNode keyOf(JsonNode entry) {
        return entry.has("mountPath") ? entry.get("mountPath") : entry.path("name");
    }
}
