/** Tests the console in a real browser against a real cluster. */
package io.trivet.browser;
