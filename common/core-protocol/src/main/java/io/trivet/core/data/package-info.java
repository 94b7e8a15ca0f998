/** Keys, rows, stamps and client operations, and their bytes. Start with {@link Row} and {@link Operation}. */
package io.trivet.core.data;
