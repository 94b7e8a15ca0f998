package io.trivet.cli.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class MoveProgressBarTest {

    @Test
    void isFullOnlyAtTheEnd() {
        assertEquals("[" + "-".repeat(24) + "]", MoveProgressBar.draw(0, 128));
        assertEquals("[" + "#".repeat(23) + "-]", MoveProgressBar.draw(127, 128));
        assertEquals("[" + "#".repeat(24) + "]", MoveProgressBar.draw(128, 128));
    }

    @Test
    void showsTheEstimateOnATerminal() {
        StringWriter out = new StringWriter();
        MoveProgressBar bar = new MoveProgressBar("Draining:", new PrintWriter(out), true);
        bar.update(6, null);
        bar.update(3, 2);
        String last = "\rDraining: [############------------] 3 of 6 partitions, about 2 s left";
        assertTrue(out.toString().endsWith(last), out::toString);
    }
}
