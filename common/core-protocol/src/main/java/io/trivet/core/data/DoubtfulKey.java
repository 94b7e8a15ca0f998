package io.trivet.core.data;

/** A key whose state only its leader can tell, so a list must read it like a GET. */
public record DoubtfulKey(Bytes key) implements ScannedKey {
    @Override
    public int bytes() {
        return key.length();
    }
}
