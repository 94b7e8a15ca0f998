/** A certificate authority for one cluster, and the command that manages its files. Nodes do not use this package. */
package io.trivet.certs;
