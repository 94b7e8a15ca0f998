package io.trivet.certs;

import picocli.CommandLine.Command;

/** The command {@code trivet certs}. */
@Command(
        name = "certs",
        description = "Creates and renews the TLS certificates of a Trivet cluster.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {CreateCertsCommand.class, RenewCertsCommand.class, ListCertsCommand.class, ReplaceCaCommand.class
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ${COMMAND-FULL-NAME} create --out certs c1 w1 w2 w3",
            "  ${COMMAND-FULL-NAME} renew --out certs",
            "  ${COMMAND-FULL-NAME} create --help"
        })
public final class CertsCommand {}
