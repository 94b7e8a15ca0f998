/** The client for any Java application. Start with {@link io.trivet.blocking.Trivet}. */
package io.trivet.blocking;
