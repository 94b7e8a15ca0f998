/**
 * Loads, checks and reloads certificates in PEM files, and limits unfinished handshakes. Start reading at
 * {@link io.trivet.tls.ReloadingTls}.
 */
package io.trivet.tls;
