/** Compares the answers on Consul's API with those of a real Consul server. */
package io.trivet.system.oracle;
