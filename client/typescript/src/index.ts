/// <reference types="node" preserve="true" />
/// <reference lib="esnext.disposable" preserve="true" />
export type { CallOptions, Conditions, IncrementOptions, PutOptions, Repeatable } from "./arguments.js";
export { type Batch, BatchError } from "./batch.js";
export { Trivet } from "./client.js";
export type { UpdateOptions, WriteOptions } from "./client.js";
export { ConditionFailedError, DiskFullError, LimitExceededError, LockLostError, LockTimeoutError } from "./errors.js";
export { NotDoneError, OutcomeUnknownError, type Problem, TrivetError } from "./errors.js";
export type { History, Version } from "./history.js";
export type { Lease } from "./lease.js";
export type { LockOptions } from "./lock.js";
export type { Results, Transaction, WriteResult } from "./operations.js";
export type { OwnedOptions } from "./owned.js";
export type { ListOptions, RangeOptions, WaitOptions } from "./reader.js";
export type { RegisterOptions, Registration } from "./registration.js";
export type { TrivetOptions } from "./settings.js";
export type { Snapshot } from "./snapshot.js";
export type { Change, View } from "./view.js";
export type { Watch, WatchEvent, WatchOptions } from "./watch.js";
export type { Entry } from "./wire.js";
