/** The commands for keys, transactions and locks. */
package io.trivet.cli.keys;
