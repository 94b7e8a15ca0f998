package io.trivet.system;

/** The name and HTTP port of a controller or worker. */
record NodeUnderTest(String name, int port) {
    @Override
    public String toString() {
        return name + " (port " + port + ")";
    }
}
