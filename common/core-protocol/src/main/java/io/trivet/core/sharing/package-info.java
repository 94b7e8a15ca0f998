/**
 * The rules of linked sites for one key: vector clocks, conflicts, homes, and when a tombstone may go. They are pure
 * functions. Ids such as L4 name the rules in docs/internals/sites.md.
 */
package io.trivet.core.sharing;
