/**
 * The command {@code trivet}. Start reading at {@link io.trivet.cli.TrivetCli}. Commands run on the main thread, and
 * block while the client works.
 */
package io.trivet.cli;
