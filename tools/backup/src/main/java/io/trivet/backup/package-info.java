/** Saves and restores the keys of a cluster. This code blocks, so never call it on an event loop. */
package io.trivet.backup;
