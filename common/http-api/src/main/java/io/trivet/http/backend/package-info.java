/** The interfaces through which the HTTP API reaches the cluster, and its settings. Start with {@code Backend}. */
package io.trivet.http.backend;
