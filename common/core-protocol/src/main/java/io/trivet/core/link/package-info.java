/**
 * Moves shared rows between linked sites. A {@link SiteLink} pulls from another site's {@link PullResponder}, which
 * asks each leader's {@link LinkRequestHandler}. See docs/internals/sites.md.
 */
package io.trivet.core.link;
