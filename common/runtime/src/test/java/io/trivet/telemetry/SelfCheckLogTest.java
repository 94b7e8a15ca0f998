package io.trivet.telemetry;

import static org.junit.jupiter.api.Assertions.assertThrows;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.joran.spi.JoranException;
import io.trivet.core.consensus.protocol.ConsensusListener;
import io.trivet.core.consensus.protocol.RowDamage;
import io.trivet.fixture.SelfCheckFailures;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the log of a real node can fail a test. A node on the class path of a test uses logback-test.xml. */
final class SelfCheckLogTest {
    @ParameterizedTest
    @ValueSource(strings = {"/logback.xml", "/logback-test.xml"})
    void aFailedSelfCheckOrAConflictFailsTheTest(String configuration) throws JoranException {
        LoggerContext logging = new LoggerContext();
        logging.setMDCAdapter(new LogbackMDCAdapter());
        JoranConfigurator configurator = new JoranConfigurator();
        configurator.setContext(logging);
        configurator.doConfigure(getClass().getResource(configuration));

        logging.getLogger(ConsensusListener.class).error("a failed self-check");
        assertThrows(AssertionError.class, () -> SelfCheckFailures.assertNone(true));

        Logger conflicts = logging.getLogger(RowDamage.class.getName() + "." + RowDamage.Kind.UNREPAIRABLE);
        conflicts.warn("a conflict");
        assertThrows(AssertionError.class, () -> SelfCheckFailures.assertNone(false));
        conflicts.warn("a conflict that the test has provoked");
        SelfCheckFailures.assertNone(true);
        logging.stop();
    }
}
