package io.trivet.http.site;

import io.trivet.core.sharing.ProposedPlan;
import io.trivet.http.service.JsonReader;
import io.trivet.http.service.RequestFieldParser;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads the JSON of a plan. {@link ProposedPlan#checkAfter} checks whether it makes sense. */
final class PlanParser {
    private static final int MAX_URLS = 10;
    private static final int MAX_PORT = 65_535;

    private final SortedMap<String, List<String>> urls = new TreeMap<>();
    private final SortedMap<String, Optional<String>> homes = new TreeMap<>();

    PlanParser(byte[] body) {
        Set<String> fields = new HashSet<>();
        JsonReader.read(body, in -> {
            in.object("The plan", field -> {
                fields.add(field);
                switch (field) {
                    case "sites" -> in.object("'sites'", site -> readUrls(in, site));
                    case "prefixes" -> in.object("'prefixes'", prefix -> readPrefix(in, prefix));
                    default -> throw in.unknownField(field, "sites, prefixes");
                }
            });
            return fields;
        });
        if (fields.size() < 2) {
            throw JsonReader.malformed("The plan needs the fields 'sites' and 'prefixes'.");
        }
    }

    ProposedPlan toProposal(String self, String cluster) {
        return new ProposedPlan(self, cluster, urls, homes);
    }

    private void readUrls(JsonReader in, String site) throws IOException {
        List<String> found = new ArrayList<>();
        in.array("The URLs of the site '" + site + "'", MAX_URLS, index -> found.add(in.string("A URL")));
        if (found.isEmpty() || !found.stream().allMatch(PlanParser::isNodeUrl)) {
            throw JsonReader.malformed("The site '" + site
                    + "' needs URLs such as https://eu.example:8000, without a path or credentials.");
        }
        urls.put(site, found);
    }

    private static boolean isNodeUrl(String text) {
        try {
            URI url = new URI(text);
            return text.matches("https?://[^/@?#]+/?") && url.getHost() != null && url.getPort() <= MAX_PORT;
        } catch (URISyntaxException malformed) {
            return false;
        }
    }

    private void readPrefix(JsonReader in, String prefix) throws IOException {
        // The empty prefix shares all keys.
        if (!prefix.isEmpty()) {
            RequestFieldParser.key(prefix);
        }
        homes.put(prefix, Optional.empty());
        in.object("The prefix '" + prefix + "'", field -> {
            if (!field.equals("home")) {
                throw in.unknownField(field, "home");
            }
            homes.put(prefix, Optional.of(in.string(field)));
        });
    }
}
