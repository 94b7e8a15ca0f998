/** Connects a command with its cluster. {@code InitCommand} writes the files that describe a new cluster. */
package io.trivet.cli.connection;
