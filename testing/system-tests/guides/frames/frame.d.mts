import * as client from "trivet-client";

declare global {
  const Trivet: typeof client.Trivet, LimitExceededError: typeof client.LimitExceededError;
  const db: client.Trivet, lease: client.Lease, report: string, score: number;
  function lead(lease: client.Lease): Promise<void>;
  function randomUUID(): string;
  function runJob(fencingNumber: number, signal: AbortSignal): Promise<void>;
  function serve(): Promise<void>;
}
