/** Logs slow requests, and exports traces. */
package io.trivet.http.trace;
