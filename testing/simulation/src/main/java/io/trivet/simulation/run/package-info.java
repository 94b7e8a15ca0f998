/** The options, the random numbers and the results of one run. */
package io.trivet.simulation.run;
