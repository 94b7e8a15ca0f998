/** The gateway's part of histories: it turns them on and off, and plans an undo. */
package io.trivet.core.undo;
