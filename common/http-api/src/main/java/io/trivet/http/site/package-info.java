/** The endpoints of linked sites: their plan, their links and causal sessions. */
package io.trivet.http.site;
