/** The commands for the cluster and its workers, users, sites and backups. */
package io.trivet.cli.admin;
