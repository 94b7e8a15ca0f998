package io.trivet.operator.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The section {@code spec.sites} of a resource. If the section is missing, all lists are empty. */
public record DesiredSites(JsonNode section) {
    private static final Pattern PORT = Pattern.compile("^https?://[^/]*:(\\d{1,5})(/|$)");

    public String name() {
        return section.path("name").asText();
    }

    public JsonNode plan() {
        return section.path("plan");
    }

    public boolean keepsKeys() {
        return section.path("keepKeys").asBoolean();
    }

    /** A cluster that has applied such a plan reports that it has none. */
    public boolean isUnlinked() {
        return plan().path("sites").size() == 1 && plan().path("prefixes").isEmpty();
    }

    List<Integer> portsOfOtherSites() {
        return plan().path("sites")
                .propertyStream()
                .filter(site -> !site.getKey().equals(name()))
                .flatMap(site -> site.getValue().valueStream())
                .map(url -> portOf(url.asText()))
                .distinct()
                .sorted()
                .toList();
    }

    private static int portOf(String url) {
        Matcher port = PORT.matcher(url);
        return port.find() ? Integer.parseInt(port.group(1)) : url.startsWith("https:") ? 443 : 80;
    }

    /** A restore leaves out these prefixes, because the cluster would refuse the plan if it had keys in them. */
    List<String> prefixesFromOtherSites() {
        if (plan().path("sites").size() < 2) {
            return List.of();
        }
        return plan().path("prefixes")
                .propertyStream()
                .filter(prefix -> !keepsKeys() || hasHomeElsewhere(prefix.getValue()))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    private boolean hasHomeElsewhere(JsonNode prefix) {
        return prefix.has("home") && !prefix.get("home").asText().equals(name());
    }
}
