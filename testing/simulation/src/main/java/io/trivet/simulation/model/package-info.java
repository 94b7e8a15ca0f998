/** Small models of the nodes, for the runs with upgrades and with linked sites. */
package io.trivet.simulation.model;
