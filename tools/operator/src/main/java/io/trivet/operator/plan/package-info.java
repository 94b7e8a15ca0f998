/** Chooses the operator's next step from what it has observed, without any I/O. */
package io.trivet.operator.plan;
