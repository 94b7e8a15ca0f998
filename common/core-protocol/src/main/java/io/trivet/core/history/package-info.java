/** The earlier versions that a key keeps in its row. docs/internals/history.md explains the rules H1 to H9. */
package io.trivet.core.history;
