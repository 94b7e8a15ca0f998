package io.trivet.spring;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.util.Assert;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/** Reads YAML as Spring does, but limits its size first. A few aliases could otherwise fill the heap. */
final class YamlDocuments {
    private static final int MAX_CHARACTERS = 2_000_000;

    /** The cost of one level of a name. It also ends a recursive alias long before the stack does. */
    private static final int LEVEL_CHARACTERS = 20;

    private long characters;

    private YamlDocuments() {}

    /** Returns the properties of each document in the text. */
    static List<? extends Map<?, ?>> parse(String text) throws IOException {
        YamlDocuments size = new YamlDocuments();
        boolean hasProperties = false;
        for (Node root : new Yaml().composeAll(new StringReader(text))) {
            size.add(root, 0);
            hasProperties |= root instanceof MappingNode;
        }
        // A plain value is not a document, such as application/yaml in the key media-types.yaml.
        byte[] bytes = hasProperties ? text.getBytes(StandardCharsets.UTF_8) : new byte[0];
        var documents = new YamlPropertySourceLoader()
                .load("yaml", new ByteArrayResource(bytes)).stream()
                        .map(source -> (Map<?, ?>) source.getSource())
                        .toList();
        Assert.isTrue(
                documents.stream()
                        .flatMap(document -> document.keySet().stream())
                        .noneMatch(name -> name.toString().startsWith("spring.config.activate.")),
                "spring.config.activate is not supported. Import a prefix for each profile instead.");
        return documents;
    }

    private void add(Node node, long nameLength) {
        characters += nameLength + length(node);
        Assert.isTrue(characters <= MAX_CHARACTERS, "The document is too large, with its aliases expanded.");
        if (node instanceof SequenceNode sequence) {
            sequence.getValue().forEach(element -> add(element, nameLength + LEVEL_CHARACTERS));
        } else if (node instanceof MappingNode mapping) {
            for (NodeTuple entry : mapping.getValue()) {
                Assert.isTrue(entry.getKeyNode() instanceof ScalarNode, "A name must not be a list or a map.");
                add(entry.getValueNode(), nameLength + LEVEL_CHARACTERS + length(entry.getKeyNode()));
            }
        }
    }

    private static int length(Node node) {
        return node instanceof ScalarNode scalar ? scalar.getValue().length() : 0;
    }
}
