/** Reads, compares and applies the teams file. This code blocks, so never call it on an event loop. */
package io.trivet.teams;
