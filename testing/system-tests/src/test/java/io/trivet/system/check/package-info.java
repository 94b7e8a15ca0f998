/** Checks of the guarantees: linearizability, the order of versions, equal replicas and availability. */
package io.trivet.system.check;
