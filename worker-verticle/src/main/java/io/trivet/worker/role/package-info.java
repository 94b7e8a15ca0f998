/** The decisions of a worker, without any I/O of their own: when it serves, and what it leads. */
package io.trivet.worker.role;
