package io.trivet.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.local.cluster.ClusterDirectory;
import io.trivet.local.cluster.ClusterSpec;
import io.trivet.local.cluster.LocalLink;
import io.trivet.local.cluster.LocalSites;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the commands on five sites that are not running. */
final class LocalSitesTest {
    private LocalSites sites;

    @BeforeEach
    void createSites(@TempDir Path data) {
        sites = new LocalSites(ClusterDirectory.at(data));
        for (String site : LocalSites.NAMES) {
            sites.directory(site).createOrVerify();
            sites.directory(site).writeSpec(new ClusterSpec(1, 1, 8000 + 100 * LocalSites.NAMES.indexOf(site)));
        }
    }

    private LocalCli.Result run(String command) {
        List<String> arguments = new ArrayList<>(List.of(command.split(" ")));
        arguments.add("--data=" + sites.parent().path());
        return LocalCli.runCaptured("local", arguments);
    }

    private List<String> cutLinksOf(String site) {
        return LocalLink.allOf(sites.directory(site).path()).stream()
                .filter(LocalLink::isCut)
                .map(LocalLink::other)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "--sites 1, from 2 to 5",
        "--sites 6, from 2 to 5",
        "--sites 2, There are 5 sites",
        "--sites 5 --secure, cannot be combined with --secure",
        "--sites 5 --controllers 2, cannot be combined with --controllers",
        "--site us --port 9000, takes only -d",
        "pause w1, Add --site eu or --site us",
        "pause w1 --site us, w1 is not running",
        "cut mars, Unknown site",
        "cut eu us, takes only one site"
    })
    void explainsARefusal(String command, String expected) {
        LocalCli.Result result = run(command);
        assertFalse(result.succeeded());
        assertTrue(result.output().contains(expected), result.output());
    }

    @Test
    void cutsBothDirectionsOfTheSelectedLinks() {
        run("cut us");
        assertEquals(List.of("us"), cutLinksOf("eu"));
        run("reconnect us --site asia");
        assertEquals(List.of("eu", "africa", "oceania"), cutLinksOf("us"));
        run("reconnect");
        assertEquals(List.of(), cutLinksOf("us"));
    }

    @Test
    void stoppedSitesDoNotHideTheSingleCluster() {
        sites.parent().createOrVerify();
        sites.parent().writeSpec(ClusterSpec.DEFAULT);
        assertTrue(
                run("status").output().startsWith("Cluster in " + sites.parent().path() + ":"));
    }

    @Test
    void portsNeverCollide() {
        List<Integer> ports = new ArrayList<>();
        for (String site : sites.names()) {
            ClusterSpec largest = sites.directory(site)
                    .readSpec()
                    .with(ClusterSpec.Workers.first(99))
                    .with(LocalCommandLineTest.overrides("--consul"));
            largest.nodes().forEach(node -> ports.addAll(node.ports()));
            ports.add(largest.faultServerPort());
            sites.linksOf(site).forEach(link -> ports.add(link.proxyPort()));
        }
        assertTrue(ports.contains(8999), "the last Consul port");
        assertEquals(ports.size(), Set.copyOf(ports).size());
    }
}
