/** Adds TLS to HTTP connections, and limits its cost. Start reading at {@link io.trivet.http.secure.Https}. */
package io.trivet.http.secure;
