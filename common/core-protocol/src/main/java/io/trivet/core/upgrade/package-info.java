/** The cluster versions that a release supports. See docs/internals/upgrades.md. */
package io.trivet.core.upgrade;
