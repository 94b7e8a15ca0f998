/// <reference types="node" preserve="true" />
/// <reference lib="esnext.disposable" preserve="true" />
export type { CallOptions, Conditions, IncrementOptions, PutOptions } from "./arguments.js";
export { type Batch, BatchError } from "./batch.js";
export { type ListOptions, Trivet, type UpdateOptions, type WaitOptions, type WriteOptions } from "./client.js";
export type { TrivetOptions } from "./cluster.js";
export { ConditionFailedError, LimitExceededError, LockLostError, LockTimeoutError } from "./errors.js";
export { NotDoneError, OutcomeUnknownError, type Problem, TrivetError } from "./errors.js";
export type { Lease, LockOptions } from "./lock.js";
export type { Results, Transaction, WriteResult } from "./operations.js";
export type { Snapshot } from "./snapshot.js";
export type { WatchEvent, WatchOptions } from "./watch.js";
export type { Entry } from "./wire.js";
