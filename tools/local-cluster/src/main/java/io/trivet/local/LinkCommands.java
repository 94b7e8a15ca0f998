package io.trivet.local;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The commands that apply to the links between local sites. */
final class LinkCommands {

    private LinkCommands() {}

    abstract static class OnLinks extends LocalCommand {

        @Parameters(
                arity = "0..1",
                paramLabel = "SITE",
                description = "Selects the links of this site. With --site, selects the link between the two sites."
                        + " Default: all links.")
        private String name;

        @Override
        final CommandContext select(CommandContext given) {
            return given;
        }

        final int setCut(boolean cut) {
            List<String> ends = new ArrayList<>(site.stream().toList());
            if (name != null) {
                ends.add(name);
            }
            context.sites().checkExists(ends);
            context.sites().pairs().stream()
                    .filter(link -> List.of(link.site(), link.other()).containsAll(ends))
                    .forEach(link -> terminal.println(link.setCut(cut)));
            return 0;
        }
    }

    @Command(name = "cut", customSynopsis = "cut [SITE]", description = "Cuts the links between sites. See --sites.")
    static final class Cut extends OnLinks {

        @Override
        int run() {
            return setCut(true);
        }
    }

    @Command(name = "reconnect", customSynopsis = "reconnect [SITE]", description = "Reconnects links that were cut.")
    static final class Reconnect extends OnLinks {

        @Override
        int run() {
            return setCut(false);
        }
    }
}
