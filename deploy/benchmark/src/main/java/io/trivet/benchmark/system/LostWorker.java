package io.trivet.benchmark.system;

import io.trivet.benchmark.plan.DataSet;

/**
 * What was lost, and made anew.
 *
 * @param name its name
 * @param clusterSize how many there were
 * @param rows rows that it had
 * @param copiedRows rows that the others have more than before
 */
public record LostWorker(DataSet data, String name, int clusterSize, long rows, long copiedRows) {}
