package io.trivet.http;

/** Sends ten times as many malformed requests as the quick test. */
class HttpFuzzIT extends HttpFuzzTest {
    @Override
    int requests() {
        return 20_000;
    }
}
