/** Records client calls and checks that they are linearizable. Start with {@code Linearizability}. */
package io.trivet.simulation.history;
