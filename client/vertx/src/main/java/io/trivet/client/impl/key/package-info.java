/** The requests for single keys and for batches, and their results. */
package io.trivet.client.impl.key;
