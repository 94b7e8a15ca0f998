/** Declares the bytes of a record once, for both writing and reading. Start with {@link Formats}. */
package io.trivet.core.format;
