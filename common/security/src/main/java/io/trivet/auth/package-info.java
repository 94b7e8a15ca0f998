/** Users, their permissions, and the authentication of their tokens and certificates. */
package io.trivet.auth;
