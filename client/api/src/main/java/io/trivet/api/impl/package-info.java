/** Rules that the clients share with the server. Applications must not use them. */
package io.trivet.api.impl;
