package io.trivet.system.cluster;

/** The name and HTTP port of a controller or worker. */
public record NodeUnderTest(String name, int port) {
    @Override
    public String toString() {
        return name + " (port " + port + ")";
    }
}
