/** The endpoints for the histories of keys, for their rules, and for the plan of an undo. */
package io.trivet.http.history;
