/**
 * Real Trivet clusters for your tests. Start with {@link io.trivet.junit5.TrivetExtension}, or with {@link
 * io.trivet.junit5.TrivetCluster} if you use another test framework.
 */
package io.trivet.junit5;
