/** Malformed HTTP requests, and attacks on the ports of a secured node. */
package io.trivet.system.attack;
