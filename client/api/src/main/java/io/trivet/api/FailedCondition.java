package io.trivet.api;

/**
 * The first condition of a transaction that did not hold.
 *
 * @param index the position among the transaction's conditions, counted from 0
 * @param key the tested key; for a lock, its prefix and its name
 * @param reads the results of the transaction's gets at the moment of the test; it has no results of writes
 */
public record FailedCondition(int index, String key, TransactionResult reads) {}
