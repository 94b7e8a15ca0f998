/** The processes and the files of a local cluster. Start reading at {@code LocalCluster}. */
package io.trivet.local.cluster;
