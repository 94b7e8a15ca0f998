package io.trivet.local;

import io.trivet.local.cluster.LocalLink;
import io.trivet.local.cluster.NodeSpec;
import io.trivet.local.tools.Terminal;
import io.trivet.local.tools.UserError;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.stream.Stream;

/** Prints the state of the local sites, for {@code status} and after a start. */
record SitesReport(CommandContext context) {

    /** Returns the response of {@code GET /v1/sites} from the first node that has one. */
    static Optional<JsonObject> probe(CommandContext site) {
        return site.cluster().nodes().stream()
                .flatMap(node -> node.probe("/v1/sites", Optional.empty()).stream())
                .findFirst();
    }

    /** Returns nothing if the site's plan is in effect and all its links are up. */
    static Optional<String> findProblem(Optional<JsonObject> status) {
        if (status.isEmpty()) {
            return Optional.of("No node can report the links.");
        }
        if (!status.get().getString("state").equals("active")) {
            return Optional.of(status.get().getString("reason", "The site has no plan."));
        }
        return links(status.get())
                .filter(link -> !link.getString("state").equals("up"))
                .map(link -> "The link from %s is %s. %s"
                        .formatted(link.getString("site"), link.getString("state"), link.getString("error", ""))
                        .strip())
                .reduce((first, second) -> first + "\n" + second);
    }

    private static Stream<JsonObject> links(JsonObject status) {
        return status.getJsonArray("links").stream().map(JsonObject.class::cast);
    }

    /** Returns the exit code, which is 0 only if every process is ready and every link is up. */
    int printStatus() {
        Terminal terminal = context.terminal();
        boolean healthy = true;
        for (CommandContext site : context.allSites()) {
            healthy &= new StatusReport(site).printStatus() == 0;
            Optional<String> problem = findProblem(probe(site));
            healthy &= problem.isEmpty();
            terminal.println(problem.orElse("All links are up.") + "\n");
        }
        for (LocalLink link : context.sites().pairs()) {
            if (link.isCut()) {
                healthy = false;
                terminal.println("The link between " + link.site() + " and " + link.other() + " is cut. Undo that with "
                        + context.hint("reconnect") + ".");
            }
        }
        return healthy ? 0 : UserError.EXIT_FAILED;
    }

    void printWelcome(boolean background) {
        Terminal terminal = context.terminal();
        terminal.println("\nThe sites are linked. Open their consoles in your browser:");
        for (String site : context.sites().names()) {
            terminal.println("  %-8s %s".formatted(site, controllerOf(site).describeUrls()));
        }
        String prefix = context.commandPrefix();
        terminal.println("""

                Every site can write keys in shared/. Only eu can write keys in locks/. Other keys stay in their site.

                Cut the link, and write one key on both sides:
                  %1$s cut
                  curl -X PUT -d ripe %2$s/v1/kv/shared/plum
                  curl -X PUT -d sour %3$s/v1/kv/shared/plum
                  %1$s reconnect

                A few seconds later, each site has both versions:
                  curl '%2$s/v1/kv/shared/plum?versions'

                Address one site:  %1$s pause w1 --site us
                List all commands: %1$s help""".formatted(
                        prefix, controllerOf("eu").url(), controllerOf("us").url()));
        terminal.println("Stop all sites:    " + (background ? prefix + " down" : "press Ctrl-C"));
    }

    private NodeSpec controllerOf(String site) {
        return context.sites().directory(site).readSpec().nodes().get(0);
    }
}
