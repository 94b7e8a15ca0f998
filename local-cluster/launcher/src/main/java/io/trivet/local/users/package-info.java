/** The command {@code deploy/users}, which edits the users file. */
package io.trivet.local.users;
