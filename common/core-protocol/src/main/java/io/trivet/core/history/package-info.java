/** The earlier versions that a key keeps in its row. docs/internals/history.md explains them. */
package io.trivet.core.history;
