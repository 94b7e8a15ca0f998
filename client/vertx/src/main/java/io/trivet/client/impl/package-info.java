/**
 * The client's implementation, which may change in any release. All mutable state belongs to one event loop.
 *
 * <p>{@code CallDispatcher} admits a call, and {@code RetryingCall} drives it. {@code NodeDirectory} chooses the node,
 * and {@code WriteCertainty} decides what a failure means for the data.
 */
package io.trivet.client.impl;
