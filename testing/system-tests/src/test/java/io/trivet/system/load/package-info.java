/** Clients that keep a cluster busy or overload it, and that record what they observe. */
package io.trivet.system.load;
