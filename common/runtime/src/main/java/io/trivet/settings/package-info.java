/** Defines, reads and validates settings. Start reading at {@link io.trivet.settings.Configuration}. */
package io.trivet.settings;
