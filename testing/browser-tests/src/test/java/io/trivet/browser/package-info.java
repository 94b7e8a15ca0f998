/** Tests the console in a real browser against a real cluster. Run them with deploy/console-test. */
package io.trivet.browser;
