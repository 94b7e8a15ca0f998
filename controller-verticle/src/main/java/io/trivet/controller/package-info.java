/**
 * The controller, which bootstraps the cluster and maintains the cluster map. Start with {@link
 * io.trivet.controller.ClusterMapManager}.
 */
package io.trivet.controller;
