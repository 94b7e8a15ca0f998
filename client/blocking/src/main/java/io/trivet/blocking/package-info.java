/** The client for any Java application. Start with {@link io.trivet.blocking.Trivet}. */
@NullMarked
package io.trivet.blocking;

import org.jspecify.annotations.NullMarked;
