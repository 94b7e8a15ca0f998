/** The one budget for all bytes that a node holds for clients and for other nodes. */
package io.trivet.memory;
