/**
 * The rules of linked sites for one key: vector clocks, conflicts, homes, and when a tombstone may go. They are pure
 * functions. See docs/internals/sites.md.
 */
package io.trivet.core.sharing;
