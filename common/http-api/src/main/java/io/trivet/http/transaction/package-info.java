/** The HTTP endpoint for transactions. */
package io.trivet.http.transaction;
