/** Immutable values: keys, rows, stamps and client operations. Start with {@link Row} and {@link Operation}. */
package io.trivet.core.data;
