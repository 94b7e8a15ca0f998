/** The building blocks of all binary formats, and the format of rows. Start with {@code ByteWriter}. */
package io.trivet.core.codec;
