/** Runs several linked clusters, with their own clients and checks. */
package io.trivet.simulation.site;
