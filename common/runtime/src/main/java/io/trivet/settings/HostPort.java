package io.trivet.settings;

/** A network address, written as {@code host:port}. */
public record HostPort(String host, int port) {
    static HostPort parse(String text) {
        int colon = text.lastIndexOf(':');
        if (colon < 1) {
            throw new IllegalArgumentException(text);
        }
        return new HostPort(text.substring(0, colon), SettingType.PORT.parse(text.substring(colon + 1)));
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
