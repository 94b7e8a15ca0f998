/** Counts and limits what HTTP connections hold, below all routes. Start reading at {@link ClientConnection}. */
package io.trivet.http.connection;
