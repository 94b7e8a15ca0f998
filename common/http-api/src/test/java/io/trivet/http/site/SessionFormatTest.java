package io.trivet.http.site;

import static io.trivet.fixture.FixedValues.US;

import io.trivet.core.link.CausalRequest;
import io.trivet.fixture.SampleFile;
import io.trivet.fixture.SampleFormat;
import java.io.IOException;
import org.junit.jupiter.api.Test;

final class SessionFormatTest {

    @Test
    void sessionTokens() throws IOException {
        SampleFile file = new SampleFile("session-tokens");
        file.add(
                new SampleFormat<>(
                        CausalSessions::format,
                        header -> CausalSessions.parse(header).get(0)),
                "token",
                new CausalRequest.Token(US, 42));
        file.verify();
    }
}
