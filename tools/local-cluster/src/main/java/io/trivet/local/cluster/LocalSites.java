package io.trivet.local.cluster;

import io.trivet.local.tools.UserError;
import java.nio.file.Path;
import java.util.List;

/**
 * The linked sites of {@code --sites}. Each site is an ordinary local cluster in {@code sites/NAME}, below the
 * directory of {@code --data}. A single cluster in that directory keeps its data, but cannot run at the same time.
 */
public record LocalSites(ClusterDirectory parent) {
    static final String DIRECTORY = "sites";
    public static final List<String> NAMES = List.of("eu", "us", "asia", "africa", "oceania");

    public Path path() {
        return parent.resolve(DIRECTORY);
    }

    public ClusterDirectory directory(String site) {
        return new ClusterDirectory(path().resolve(site));
    }

    /** Returns the sites that exist, whether they are running or not. */
    public List<String> names() {
        return NAMES.stream()
                .filter(site -> directory(site).findSpec().isPresent())
                .toList();
    }

    public void checkExists(List<String> sites) {
        List<String> names = names();
        if (names.isEmpty()) {
            throw new UserError("There are no sites in " + parent.path() + ". Start them with 'up --sites 2'.");
        }
        for (String site : sites) {
            if (!names.contains(site)) {
                throw UserError.usage("Unknown site '" + site + "'. The sites are " + String.join(", ", names) + ".");
            }
        }
    }

    public List<LocalLink> linksOf(String site) {
        return names().stream()
                .filter(other -> !other.equals(site))
                .map(other -> new LocalLink(this, site, other))
                .toList();
    }

    /** Returns one link for each pair of sites. */
    public List<LocalLink> pairs() {
        return names().stream()
                .flatMap(site -> linksOf(site).stream())
                .filter(link -> NAMES.indexOf(link.site()) < NAMES.indexOf(link.other()))
                .toList();
    }
}
