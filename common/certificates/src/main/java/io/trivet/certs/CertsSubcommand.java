package io.trivet.certs;

import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** The options, the output and the error handling that all subcommands share. */
@Command(footerHeading = "%nExamples:%n", sortOptions = false, abbreviateSynopsis = true)
abstract class CertsSubcommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(names = "--out", paramLabel = "DIR", description = "The directory of the authority. Default: certs.")
    private Path out = Path.of("certs");

    /** @throws IllegalArgumentException if the user gave an invalid argument */
    abstract void run(AuthorityDirectory directory);

    @Override
    public Integer call() {
        try {
            run(new AuthorityDirectory(out));
            return ExitCode.OK;
        } catch (CertsException | IllegalArgumentException e) {
            spec.commandLine().getErr().println(e.getMessage());
            return e instanceof CertsException ? ExitCode.SOFTWARE : ExitCode.USAGE;
        }
    }

    void print(String format, Object... arguments) {
        spec.commandLine().getOut().println(format.formatted(arguments));
    }

    void report(String action, Path path, X509Certificate certificate) {
        print("%-7s %s, %s", action, path, validity(certificate));
    }

    static String validity(X509Certificate certificate) {
        Instant expiry = certificate.getNotAfter().toInstant();
        return (expiry.isBefore(Instant.now()) ? "EXPIRED on " : "valid until ")
                + LocalDate.ofInstant(expiry, ZoneOffset.UTC);
    }

    void warnIfExpiring(CertificateAuthority authority, Duration lifetime) {
        // The spare day avoids a warning if a new authority and its certificates have the same lifetime.
        if (authority
                .certificate()
                .getNotAfter()
                .toInstant()
                .isBefore(Instant.now().plus(lifetime.minusDays(1)))) {
            print(
                    "%nNo certificate outlives the authority, which is %s. To replace it, run:%n  %s",
                    validity(authority.certificate()), commandFor("replace-ca prepare"));
        }
    }

    /** Returns a command for the same directory, which the user can copy. */
    String commandFor(String subcommand) {
        String directory = out.toString().contains(" ") ? "\"" + out + "\"" : out.toString();
        return spec.parent().qualifiedName() + " " + subcommand + " --out " + directory;
    }

    /** The option of the subcommands that issue certificates. */
    static final class Lifetime {
        @Option(
                names = "--days",
                paramLabel = "DAYS",
                converter = Days.class,
                defaultValue = "" + CertificateAuthority.DEFAULT_DAYS,
                description = "The lifetime of new certificates. Default: ${DEFAULT-VALUE}.")
        private Duration days;

        Duration get() {
            return days;
        }
    }

    static final class Days implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String text) {
            if (!text.matches("[1-9]\\d{0,3}") || Integer.parseInt(text) > CertificateAuthority.AUTHORITY_DAYS) {
                throw new TypeConversionException("'" + text + "' is not a number of days from 1 to "
                        + CertificateAuthority.AUTHORITY_DAYS + ".");
            }
            return Duration.ofDays(Integer.parseInt(text));
        }
    }
}
