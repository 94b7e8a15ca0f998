/** The Java client for Vert.x. Start with {@link io.trivet.client.TrivetClient}. */
@NullMarked
package io.trivet.client;

import org.jspecify.annotations.NullMarked;
