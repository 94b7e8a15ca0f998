/** Runs transactions at a gateway. See docs/internals/transactions.md. */
package io.trivet.core.transaction;
