/** The parts that workers and controllers share, without any I/O of their own. */
package io.trivet.node;
