/** Extreme but legal loads, and the check that a cluster comes back to rest after each. */
package io.trivet.system.rest;
