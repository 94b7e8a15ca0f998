/** The command {@code trivet refill}, which empties the database of a stopped worker. */
package io.trivet.refill;
