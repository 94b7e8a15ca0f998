/** The input, the output and the exit codes of all commands. */
package io.trivet.cli.terminal;
