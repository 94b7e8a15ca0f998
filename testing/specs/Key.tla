-------------------------------- MODULE Key --------------------------------
(***************************************************************************)
(* Clients write and read one key, while its leaders change. This module   *)
(* shows that no confirmed write is lost, that no read is stale, and that  *)
(* a write applies at most once, however often its gateway sends it.       *)
(*                                                                         *)
(* An operation is known by its idempotency key, here a small number. A    *)
(* row remembers the replies of `recent` operations, and the highest       *)
(* number that it has `forgotten`.                                         *)
(*                                                                         *)
(* Unlike other messages, an attempt arrives at most once: the transport   *)
(* never repeats it, and hold-back-declines relies on that.                *)
(*                                                                         *)
(* Left out, besides what Register leaves out: clocks, and idempotency     *)
(* keys that a client supplies or a gateway replaces. The code confirms a  *)
(* reply that needs no new row like a read, which this module checks only  *)
(* for reads.                                                              *)
(***************************************************************************)
EXTENDS Register

CONSTANTS
    Operations,    \* the writes that clients send
    Conditional,   \* those among them that apply only if the key exists
    MaxAttempts,   \* how often a gateway may send each operation
    HasRead        \* whether a client also reads the key

VARIABLES
    attempts,   \* for each operation, how often its gateway has sent it
    inFlight,   \* the attempts that have not reached a leader yet
    result,     \* for each operation, what its client was told: "nothing", "applied" or "declined"
    read        \* the read, once it has reached a leader
clients == <<attempts, inFlight, result, read>>

Init ==
    /\ RegisterInit
    /\ attempts = [id \in Operations |-> 0]
    /\ inFlight = {}
    /\ result = [id \in Operations |-> "nothing"]
    /\ read = None

(***************************************************************************)
(* Writes                                                                  *)
(***************************************************************************)

(* OperationDriver: the gateway has no response, and sends the operation   *)
(* (again). Attempts that a leader rejects count as never sent, so they do *)
(* not appear here.                                                        *)
SendAttempt(id) ==
    /\ result[id] = "nothing" /\ attempts[id] < MaxAttempts
    /\ attempts' = [attempts EXCEPT ![id] = @ + 1]
    /\ inFlight' = inFlight \cup {[id |-> id, number |-> attempts'[id]]}
    /\ UNCHANGED <<register, result, read>>

\* IdempotencyCheck: an operation that the row remembers, or may have forgotten, is not applied.
IsNew(attempt, row) ==
    IF ~Obeys("check-every-attempt") /\ attempt.number = 1 THEN TRUE
    ELSE /\ \A entry \in row.recent : entry.id # attempt.id
         /\ Obeys("reject-forgotten-operations") => attempt.id > row.forgotten

\* RecentOperations.with: the new row remembers the reply, and may forget any earlier ones.
Record(b, id, reply) ==
    \E old \in SUBSET leader[b].known.recent :
        Send(b, [NextRow(b) EXCEPT
            !.writes = IF reply = "applied" THEN Append(@, id) ELSE @,
            !.recent = (@ \ old) \cup {[id |-> id, reply |-> reply]},
            !.forgotten = Max({@} \cup {entry.id : entry \in old})])

(* RetrySafety.mayReturn: nothing stops another attempt from being applied *)
(* after a decline that is in no row. So the client gets such a decline    *)
(* only if its gateway has sent no other attempt. A retry gets here only   *)
(* without record-duplicate-declines: the gateway trusts that rule.        *)
ReturnUnrecordedDecline(attempt) ==
    /\ Obeys("hold-back-declines") => attempt.number > 1 \/ attempts[attempt.id] = 1
    /\ result[attempt.id] = "nothing"
    /\ result' = [result EXCEPT ![attempt.id] = "declined"]
    /\ UNCHANGED register

\* WriteBatchApplier.apply: an attempt reaches the leader of ballot b.
Apply(b, attempt) ==
    /\ IsIdle(b) /\ IsNew(attempt, leader[b].known)
    /\ inFlight' = inFlight \ {attempt}
    /\ IF attempt.id \notin Conditional \/ leader[b].known.writes # <<>>
       THEN Record(b, attempt.id, "applied") /\ UNCHANGED result
       ELSE IF Obeys("record-duplicate-declines") /\ attempt.number > 1
       THEN Record(b, attempt.id, "declined") /\ UNCHANGED result
       ELSE ReturnUnrecordedDecline(attempt)
    /\ UNCHANGED <<attempts, read>>

\* KeyBatch.respond: a client gets the reply from a known row, for its first attempt or for a retry.
Reply(b) ==
    LET row == IF Obeys("reply-after-chosen") THEN leader[b].known ELSE leader[b].writing IN
    /\ row # None
    /\ \E entry \in row.recent :
        /\ result[entry.id] = "nothing"
        /\ result' = [result EXCEPT ![entry.id] = entry.reply]
    /\ UNCHANGED <<register, attempts, inFlight, read>>

(***************************************************************************)
(* Reads                                                                   *)
(***************************************************************************)

ConfirmedWrites == UNION {Range(leader[b].known.writes) : b \in {b \in Ballots : Knows(b)}}

\* KeyQueue.submit: the read reaches a leader, which may be outdated. Only the invariant uses `mustSee`.
StartRead(b) ==
    /\ HasRead /\ read = None
    /\ read' = [ballot |-> b, confirmedBy |-> {}, mustSee |-> ConfirmedWrites]
    /\ UNCHANGED <<register, attempts, inFlight, result>>

\* ReadConfirmation: after the read has arrived, w confirms that the leader's ballot is still its promise.
Confirm(w) ==
    /\ read # None /\ promise[w] = read.ballot
    /\ read' = [read EXCEPT !.confirmedBy = @ \cup {w}]
    /\ UNCHANGED <<register, attempts, inFlight, result>>

\* KeyQueue.answerRead: from now on, the leader may answer the read with its known row.
MayAnswerRead ==
    /\ read # None /\ Knows(read.ballot)
    /\ Obeys("confirm-every-read") => read.confirmedBy \in Majorities(Workers)

Next ==
    \/ RegisterNext /\ UNCHANGED clients
    \/ \E id \in Operations : SendAttempt(id)
    \/ \E b \in Ballots : Reply(b) \/ StartRead(b) \/ \E attempt \in inFlight : Apply(b, attempt)
    \/ \E w \in Workers : Confirm(w)

Spec == Init /\ [][Next]_<<register, clients>>

(***************************************************************************)
(* The invariants, in addition to those of Register                        *)
(***************************************************************************)

\* A read has every write that was confirmed before the read began.
NoReadIsStale == MayAnswerRead => read.mustSee \subseteq Range(leader[read.ballot].known.writes)

NoWriteAppliesTwice ==
    \A b \in Ballots : Knows(b) => Cardinality(Range(leader[b].known.writes)) = Len(leader[b].known.writes)

\* A declined operation never takes effect, not even later.
RepliesAreTrue ==
    \A id \in Operations :
        /\ result[id] = "applied" => id \in ConfirmedWrites
        /\ result[id] = "declined" => id \notin ConfirmedWrites

(***************************************************************************)
(* States that the models must reach, because a protocol that does nothing *)
(* would satisfy all invariants too                                        *)
(***************************************************************************)

RestampedRowIsKnown ==
    \E m, n \in sent : m.ballot < n.ballot /\ n.row = [m.row EXCEPT !.ballot = n.ballot] /\ leader[n.ballot].known = n.row

NewLeaderReadsOldWrite ==
    MayAnswerRead /\ read.mustSee # {} /\ leader[read.ballot].known.ballot \in Ballots \ {read.ballot}

RetryIsRecognized ==
    \E b \in Ballots, attempt \in inFlight :
        Knows(b) /\ leader[b].known.ballot < b /\ ~IsNew(attempt, leader[b].known)
=============================================================================
