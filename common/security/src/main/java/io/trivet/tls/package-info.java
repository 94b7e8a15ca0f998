/** Loads, checks and reloads certificates in PEM files. Start reading at {@link io.trivet.tls.ReloadingTls}. */
package io.trivet.tls;
