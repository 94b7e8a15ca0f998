package io.trivet.transport.message;

import static io.trivet.core.format.Formats.BALLOT;
import static io.trivet.core.format.Formats.INT;
import static io.trivet.core.format.Formats.LONG;
import static io.trivet.core.format.Formats.fields;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.ReplicaRequest.PartitionBallot;
import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import io.trivet.core.format.Format;
import io.trivet.core.format.FormatTable;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class FormatTableTest {
    private sealed interface Shape {}

    private record Box(int width, int height) implements Shape {
        Box {
            if (width == 0) {
                throw new IllegalArgumentException("a box without width");
            }
        }
    }

    private record Dot() implements Shape {}

    private final FormatTable<Shape> shapes = table().add(7, Box.class, INT, INT);

    @Test
    void writesTheCodeAndThenTheComponents() {
        assertEquals("070502", encode(shapes, new Box(5, 2)));
        assertEquals(new Box(5, 2), decode(shapes, "070502"));
    }

    @Test
    void rejectsMalformedInput() {
        assertMalformed("unknown shape", () -> decode(shapes, "04"));

        assertMalformed("a box without width", () -> decode(shapes, "070002"));
    }

    @Test
    void rejectsAListThatIsLongerThanItsInput() {
        Format<?> ballots = fields(PartitionBallot.class, INT, BALLOT).list();

        decode(ballots, "02" + "00".repeat(18));
        assertMalformed("length exceeds the input", () -> decode(ballots, "02" + "00".repeat(17)));
    }

    @Test
    void failsForAMistakeInTheTable() {
        Box box = new Box(5, 2);

        assertMistake("has no format", () -> encode(shapes, new Dot()));
        assertMistake("has two lines", () -> shapes.add(7, Dot.class));
        assertMistake("has 2 components", () -> encode(table().add(0, Box.class, INT), box));
        assertMistake("has two lines", () -> shapes.add(8, Box.class, INT, INT));
        assertThrows(ClassCastException.class, () -> encode(table().add(0, Box.class, INT, LONG), box));
    }

    private static FormatTable<Shape> table() {
        return new FormatTable<>("shape");
    }

    private static String encode(Format<Shape> format, Shape shape) {
        ByteWriter out = new ByteWriter();
        format.write(out, shape);
        return HexFormat.of().formatHex(out.toByteArray());
    }

    private static Object decode(Format<?> format, String hex) {
        return format.read(new ByteReader(HexFormat.of().parseHex(hex)));
    }

    private static void assertMalformed(String problem, Executable decoding) {
        assertEquals(
                "Malformed data: " + problem,
                assertThrows(IllegalArgumentException.class, decoding).getMessage());
    }

    private static void assertMistake(String problem, Executable use) {
        String message = assertThrows(IllegalStateException.class, use).getMessage();
        assertTrue(message.contains(problem), message);
    }
}
