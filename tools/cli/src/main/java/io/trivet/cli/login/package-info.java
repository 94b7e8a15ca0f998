/** Gets, keeps and renews the tokens of {@code trivet login}. A renewal may use only what trivet-quick.jar has. */
package io.trivet.cli.login;
