package io.trivet.core.link;

/** A step of a link has failed in an expected way. A later round repeats it. */
public final class LinkException extends RuntimeException {
    public static final LinkException UNAVAILABLE = new LinkException("a key of this site is unavailable");

    private static final long serialVersionUID = 1L;

    public LinkException(String reason) {
        super(reason, null, false, false);
    }

    static void require(boolean condition, String reason) {
        if (!condition) {
            throw new LinkException(reason);
        }
    }
}
