/** Real linked sites and their clients. */
package io.trivet.system.sites;
