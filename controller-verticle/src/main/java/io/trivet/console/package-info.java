/**
 * The controller's web console, and the probe clients that measure availability for it. Start with {@link
 * io.trivet.console.Console}. The page's files are in the resource directory {@code page}.
 */
package io.trivet.console;
