package io.trivet.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.local.cluster.TlsMode;
import io.trivet.system.cluster.ClientEventLoop;
import io.trivet.system.cluster.Installation;
import io.trivet.system.cluster.LocalTestCluster;
import io.trivet.system.sites.SiteUnderTest;
import io.trivet.system.upgrade.GroupedKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The site eu has groups. The site us runs the last release, so it puts the same keys into other partitions. */
@Tag("long")
class GroupsAndLastReleaseIT {
    @TempDir
    private Path exchange;

    @Test
    void backupsLinksAndOldClientsWork() throws IOException {
        Installation previous = Installation.released();
        Installation next = Installation.CURRENT;
        try (ClientEventLoop loop = new ClientEventLoop();
                SiteUnderTest eu = site("eu", next);
                SiteUnderTest us = site("us", previous)) {
            eu.start(loop.vertx(), List.of());
            us.start(loop.vertx(), List.of());
            assertTrue(GroupedKeys.hasGroups(eu));
            assertTrue(next.trivet(us.cluster(), "w1", "status").contains("restore a backup into a new cluster"));

            GroupedKeys keys = new GroupedKeys(us, "orders/");
            previous.trivet(us.cluster(), "w1", "backup", "--to", exchange + "/us.backup");
            next.trivet(eu.cluster(), "w1", "restore", exchange + "/us.backup");
            keys.assertPresent(eu);
            assertEquals(
                    "us7",
                    previous.trivet(eu.cluster(), "w1", "get", "orders/@42/7").strip());

            keys = new GroupedKeys(eu, "users/");
            next.trivet(eu.cluster(), "w1", "backup", "--prefix", "users/", "--to", exchange + "/eu.backup");
            previous.trivet(us.cluster(), "w1", "restore", exchange + "/eu.backup");
            keys.assertPresent(us);

            eu.linkWith(us, "eu");
            List<GroupedKeys> shared = List.of(new GroupedKeys(eu, "home/"), new GroupedKeys(us, "shared/"));
            eu.catchUpBothWays(us);
            shared.forEach(each -> List.of(eu, us).forEach(each::assertPresent));
        }
    }

    private SiteUnderTest site(String name, Installation release) throws IOException {
        return new SiteUnderTest(name, exchange, new LocalTestCluster(1, 1, release.launcher(), false, TlsMode.ALL));
    }
}
