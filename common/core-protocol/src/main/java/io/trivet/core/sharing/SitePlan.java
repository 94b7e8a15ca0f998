package io.trivet.core.sharing;

import io.trivet.api.impl.KeyHash;
import io.trivet.core.data.ByteWriter;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.PartitionMetadata;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The sites and the key prefixes that they share. Rows move only between equal plans (rule link-only-equal-plans).
 *
 * @param sites each with the identity of its cluster, which a restore or a recovery changes (rule rejoin-as-new-site)
 */
public record SitePlan(int version, SortedMap<SiteId, String> sites, List<Prefix> prefixes) {
    public static final SitePlan NONE = new SitePlan(0, new TreeMap<>(), List.of());

    public static final int MAX_SITES = 5;
    public static final int MAX_PREFIXES = 100;

    /** Each version has its own range of fencing numbers, all below 2^53 (rule home-owns-expiry-and-numbers). */
    public static final int MAX_VERSION = 7_000;

    /** A site keeps its own records under this prefix. It is not valid UTF-8, so no client can name these keys. */
    public static final Bytes RESERVED = Bytes.of(new byte[] {(byte) 0xFF});

    /** The lost sites may have changed their plan this often after the backup (rule restore-skips-plan-versions). */
    private static final int VERSIONS_AFTER_BACKUP = 20;

    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9-]{0,31}");

    /**
     * @param home the only site that may write, or empty if all sites may
     * @param sharedIn the version of the plan that added the prefix
     * @param homeSince the version of the plan that chose this home
     */
    public record Prefix(Bytes start, Optional<SiteId> home, int sharedIn, int homeSince) {
        /** Returns the version of the plan since which the site has shared this prefix without a break. */
        int sharedSince(SiteId site) {
            return Math.max(sharedIn, site.joinedIn());
        }
    }

    public SitePlan {
        sites = Collections.unmodifiableSortedMap(new TreeMap<>(sites));
        prefixes = prefixes.stream().sorted(Comparator.comparing(Prefix::start)).toList();
    }

    /**
     * Returns the plan that follows this one.
     *
     * @param clusters the identity of each site's cluster, by the name of the site
     * @param homes the name of each prefix's home, if it has one
     * @throws IllegalArgumentException with a reason for the operator, if the plan is wrong
     */
    public SitePlan next(Map<String, String> clusters, Map<String, Optional<String>> homes) {
        require(version < MAX_VERSION, "The plan has changed " + MAX_VERSION + " times, which is the limit.");
        require(!clusters.isEmpty() && clusters.size() <= MAX_SITES, "A plan needs 1 to " + MAX_SITES + " sites.");
        require(homes.size() <= MAX_PREFIXES, "A plan can have at most " + MAX_PREFIXES + " prefixes.");
        require(clusters.values().stream().distinct().count() == clusters.size(), "Two sites are the same cluster.");
        SortedMap<SiteId, String> nextSites = new TreeMap<>();
        new TreeMap<>(clusters).forEach((name, cluster) -> nextSites.put(nextId(name, cluster), cluster));
        List<Prefix> nextPrefixes = new ArrayList<>();
        new TreeMap<>(homes).forEach((start, home) -> {
            Optional<SiteId> site = home.map(name -> nextSites.keySet().stream()
                    .filter(id -> id.name().equals(name))
                    .findAny()
                    .orElseThrow(() -> new IllegalArgumentException(
                            "The home '" + name + "' of the prefix '" + start + "' is not a site of the plan.")));
            nextPrefixes.add(nextPrefix(Bytes.utf8(start), site, nextPrefixes));
        });
        return new SitePlan(version + 1, nextSites, nextPrefixes);
    }

    /** Skips the lost sites' versions, because fencing numbers follow from them (rule restore-skips-plan-versions). */
    public SitePlan afterRestore(int savedVersion) {
        int used = Math.min(savedVersion + VERSIONS_AFTER_BACKUP, MAX_VERSION);
        return isEmpty() && version < used ? new SitePlan(used, sites, prefixes) : this;
    }

    private SiteId nextId(String name, String cluster) {
        require(
                NAME.matcher(name).matches(),
                "The site name '" + name + "' is not valid. Use up to 32 lower-case letters, digits and hyphens.");
        Optional<SiteId> known = siteOf(cluster);
        String knownName = known.map(SiteId::name).orElse(name);
        require(
                knownName.equals(name),
                "This cluster is the site '" + knownName + "', and cannot change its name to '" + name
                        + "'. Check the URL.");
        return known.orElse(new SiteId(name, version + 1));
    }

    /** @param earlier the prefixes of the next plan that sort before this one */
    private Prefix nextPrefix(Bytes start, Optional<SiteId> home, List<Prefix> earlier) {
        earlier.forEach(other -> require(
                !start.startsWith(other.start),
                "The prefix '" + other.start.text() + "' contains the prefix '" + start.text() + "'."));
        Prefix known = prefixes.stream()
                .filter(prefix -> prefix.start.equals(start))
                .findAny()
                .orElse(new Prefix(start, home, version + 1, version + 1));
        require(
                known.home.isPresent() == home.isPresent(),
                "The prefix '" + start.text() + "' cannot get or lose a home. Remove it first, and then add it again.");
        return known.home.equals(home) ? known : new Prefix(start, home, known.sharedIn, version + 1);
    }

    static void require(boolean condition, String reason) {
        if (!condition) {
            throw new IllegalArgumentException(reason);
        }
    }

    /** Returns empty if the plan does not know this cluster. */
    public Optional<SiteId> siteOf(String cluster) {
        return sites.keySet().stream()
                .filter(site -> sites.get(site).equals(cluster))
                .findAny();
    }

    public List<SiteId> sitesBesides(SiteId site) {
        return sites.keySet().stream().filter(other -> !other.equals(site)).toList();
    }

    /** A site that a later plan adds is unknown, but it is not removed. */
    public boolean hasRemoved(SiteId site) {
        return site.joinedIn() <= version && !sites.containsKey(site);
    }

    public static Bytes reservedKey(String name) {
        byte[] bytes = Bytes.utf8(" " + name).array();
        bytes[0] = RESERVED.array()[0];
        return Bytes.of(bytes);
    }

    /** Whether Trivet keeps the key for itself. Lists, watches, backups and links skip such keys. */
    public static boolean isInternal(Bytes key) {
        return key.equals(PartitionMetadata.KEY) || key.startsWith(RESERVED);
    }

    /** Returns the name of each prefix's home, as {@link #next} takes them. */
    public SortedMap<String, Optional<String>> homes() {
        SortedMap<String, Optional<String>> homes = new TreeMap<>();
        prefixes.forEach(prefix -> homes.put(prefix.start.text(), prefix.home.map(SiteId::name)));
        return homes;
    }

    /** Whether the cluster has never been linked, or has left. */
    public boolean isEmpty() {
        return sites.size() <= 1 && prefixes.isEmpty();
    }

    /** Returns empty if the key is not shared. */
    public Optional<Prefix> prefixOf(Bytes key) {
        return isInternal(key)
                ? Optional.empty()
                : prefixes.stream()
                        .filter(prefix -> key.startsWith(prefix.start))
                        .findAny();
    }

    /** Returns the place from this key on where shared keys can be, so that a scan skips all others. */
    public Optional<Bytes> nextSharedFrom(Bytes key) {
        return prefixes.stream()
                .filter(prefix -> key.startsWith(prefix.start) || prefix.start.compareTo(key) > 0)
                .findFirst()
                .map(prefix -> key.startsWith(prefix.start) ? key : prefix.start);
    }

    public boolean hasPrefixAfter(int earlierVersion) {
        return prefixes.stream().anyMatch(prefix -> prefix.sharedIn > earlierVersion);
    }

    /** Also tells two plans apart to which two operators have given the same version. */
    public long hash() {
        // The format byte is left out, because sites of different releases compare this hash.
        ByteWriter out = new ByteWriter();
        SiteCodec.PLAN.write(out, this);
        return KeyHash.hash(out.toByteArray());
    }
}
