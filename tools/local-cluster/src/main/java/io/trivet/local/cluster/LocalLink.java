package io.trivet.local.cluster;

import io.trivet.local.tools.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The route from a local site to another site. It leads through a proxy in the first site's fault server. */
public final class LocalLink {
    /** Puts the ports of the proxies above the PostgreSQL ports of all five sites. */
    private static final int PROXY_PORT_OFFSET = 500;

    private final LocalSites sites;
    private final String site;
    private final String other;

    LocalLink(LocalSites sites, String site, String other) {
        this.sites = sites;
        this.site = site;
        this.other = other;
    }

    /** Returns the links of the cluster in this directory, or none if the cluster is not a site. */
    public static List<LocalLink> allOf(Path directory) {
        return LocalSites.NAMES.stream()
                .filter(site -> directory.endsWith(Path.of(LocalSites.DIRECTORY, site)))
                .flatMap(site -> new LocalSites(ClusterDirectory.at(directory.resolve("../.."))).linksOf(site).stream())
                .toList();
    }

    public String site() {
        return site;
    }

    public String other() {
        return other;
    }

    public int proxyPort() {
        return sites.directory(site).readSpec().faultServerPort() + PROXY_PORT_OFFSET + LocalSites.NAMES.indexOf(other);
    }

    /** Returns the HTTP ports of the other site's nodes, starting with its controller. */
    public List<Integer> targetPorts() {
        return sites.directory(other).readSpec().withoutRemoved().nodes().stream()
                .map(NodeSpec::httpPort)
                .toList();
    }

    public boolean isCut() {
        return Files.exists(cutFile());
    }

    /** Cuts or reconnects both directions, and returns a sentence that says so. */
    public String setCut(boolean cut) {
        try {
            if (cut) {
                Files.writeString(cutFile(), "");
            } else {
                Files.deleteIfExists(cutFile());
            }
        } catch (IOException e) {
            throw new UserError("Cannot change " + cutFile() + " (" + e + ").");
        }
        return (cut ? "Cut" : "Reconnected") + " the link between " + site + " and " + other + ".";
    }

    private Path cutFile() {
        return sites.path().resolve("cut-" + (site.compareTo(other) < 0 ? site + "-" + other : other + "-" + site));
    }
}
