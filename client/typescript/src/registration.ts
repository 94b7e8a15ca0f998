import { backoffMs } from "./cluster.js";
import { ConditionFailedError, isTemporary, localProblem, NotDoneError } from "./errors.js";
import { LockLostError, OutcomeUnknownError, TrivetError } from "./errors.js";
import { unrepeatable } from "./idempotency.js";
import type { Creation, KeyLease, OwnedOptions } from "./owned.js";

export interface RegisterOptions extends OwnedOptions {
  /** Gets each new `Registration.error`. Without it, each error becomes a warning of the process. */
  onChange?: ((error: TrivetError | undefined) => void) | undefined;
}

type NewLease = (creation: Creation) => KeyLease;

/** An owned key that the client creates again after each loss, until you release it or close the client. */
export class Registration implements AsyncDisposable {
  readonly #newLease: NewLease;
  readonly #isOver: () => boolean;
  readonly #onChange: (error: TrivetError | undefined) => void;
  #lease: KeyLease | undefined;
  #error: TrivetError | undefined;
  #timer: NodeJS.Timeout | undefined;
  #released = false;

  /** @internal */
  constructor(key: string, newLease: NewLease, isClosing: () => boolean, onChange: RegisterOptions["onChange"]) {
    const warning = `'${key}' is not registered, and the client keeps trying.`;
    this.#onChange = onChange ?? ((error) => error && process.emitWarning(`${warning} ${error.message}`));
    this.#newLease = newLease;
    this.#isOver = () => this.#released || isClosing();
  }

  /** The reason why you do not own the key at present, or undefined while you are registered. */
  get error(): TrivetError | undefined {
    return this.#lease?.isHeld() ? undefined : this.#error;
  }

  /** Ends the registration, and deletes your key. Never fails: if the cluster cannot be reached, the key expires. */
  async release(): Promise<void> {
    this.#released = true;
    clearTimeout(this.#timer);
    await this.#lease?.release();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.release();
  }

  /** @internal Fails only for a mistake that the caller must correct, so that a service can start during an outage. */
  async start(signal: AbortSignal | undefined): Promise<Registration> {
    try {
      this.#hold(await this.#newLease({}).acquire(signal));
    } catch (error) {
      if (!(error instanceof TrivetError) || isMistake(error) || signal?.aborted) throw error;
      this.#retry({}, error);
    }
    return this;
  }

  #create(creation: Creation): void {
    if (this.#isOver()) return;
    const lease = this.#newLease(creation);
    const retry = (error: TrivetError) => this.#retry(creation, error);
    // A repeated answer can be old, so only a new write shows that the key is still ours.
    if (creation.idempotencyKey) lease.write().then(() => this.#create(lease.replacement), retry);
    else lease.acquire(undefined).then(() => this.#hold(lease), retry);
  }

  #hold(lease: KeyLease): void {
    this.#lease = lease;
    this.#report(undefined);
    lease.signal.addEventListener("abort", () => {
      this.#report(new LockLostError(localProblem("lease-lost", "The key is no longer renewed.")));
      // The old key can outlast an outage. Replacing it leaves no moment without the key.
      this.#create(lease.replacement);
    });
    if (this.#released) void lease.release();
  }

  #retry(creation: Creation, error: TrivetError): void {
    const isTaken = error instanceof ConditionFailedError;
    if (isTaken && creation.etag) return this.#create({});
    const taken = "Another instance, or an earlier start, has the key.";
    const advice = "The client checks that by itself.";
    this.#report(
      isTaken ? new ConditionFailedError(error.problem, taken) : (unrepeatable(error, advice) as TrivetError),
    );
    if (this.#isOver()) return;
    let next: Creation =
      performance.now() > (creation.etagUntil ?? 0) ? {} : { ...creation, idempotencyKey: undefined };
    // Only a repetition can tell the key of this write from the key of another instance.
    if (error instanceof OutcomeUnknownError && !error.problem.type.startsWith("idempotency-key")) {
      next = { ...creation, idempotencyKey: error.idempotencyKey };
    }
    this.#timer = setTimeout(() => this.#create(next), backoffMs(Infinity, 1_000));
  }

  #report(error: TrivetError | undefined): void {
    const isNews = error?.problem.type !== this.#error?.problem.type;
    this.#error = error;
    if (isNews && !this.#isOver()) queueMicrotask(() => this.#onChange(error));
  }
}

function isMistake(error: TrivetError): boolean {
  const { status, type } = error.problem;
  const isRefusal = status >= 400 && status < 500 && status !== 412 && type !== "unexpected-response";
  return type === "closed" || (error instanceof NotDoneError && isRefusal && !isTemporary(error.problem));
}
