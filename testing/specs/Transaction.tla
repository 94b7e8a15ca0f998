----------------------------- MODULE Transaction -----------------------------
(***************************************************************************)
(* A transaction changes several keys at one moment, although its gateway  *)
(* may stop at any step. Key shows that each key behaves like one variable,*)
(* so each action here reads or changes one key atomically.                *)
(*                                                                         *)
(* A gateway claims each written key with an intent, which blocks the key. *)
(* The first key is the anchor, and its intent decides for all others.     *)
(* A request may arrive late, twice or never, and its response may be lost.*)
(* A gateway that stops or restarts takes no more steps. Its client may    *)
(* then try again elsewhere, which is another attempt with the same id.    *)
(*                                                                         *)
(* Left out: time (any intent may be aborted at any moment), anchors that  *)
(* forget decisions, locks, expiry, and intents on keys that are only      *)
(* read, which an attempt uses after its reads have changed. A snapshot    *)
(* marks each key separately, and its leaders do not change.               *)
(***************************************************************************)
EXTENDS Rules

CONSTANTS
    Keys,
    Plan,           \* for each attempt, what it reads and writes; see the plans at the end
    MaxRepeats,     \* how many claims may create their intent a second time
    MaxPuts,        \* the number of single writes by other clients
    SnapshotKeys    \* the keys of a snapshot that runs meanwhile

VARIABLES
    value,       \* for each key, the sequence of its writers: the id of a transaction, or "put"
    intent,      \* for each key, its intent or None
    decision,    \* for each id, what its anchor remembers: "nothing", "commit" or "decline"
    gateway,     \* for each attempt, the memory of its gateway
    created,     \* the stamps of all intents so far
    resolves,    \* all Resolve messages so far
    snapshot,    \* the marks of the snapshot, and the keys that were found unchanged
    moments      \* only for the invariants: see Remember
steps == <<value, intent, decision, gateway, created, resolves, snapshot>>

Attempts == 1..Len(Plan)
Ids == {Plan[t].id : t \in Attempts}
Anchor(t) == Plan[t].anchor
Written(t) == {Anchor(t)} \cup Plan[t].others
Only(keys, function) == [key \in keys |-> function[key]]
Claimed(t) == DOMAIN gateway[t].stamps
Nothing == [key \in {} |-> None]

Init ==
    /\ value = [key \in Keys |-> <<>>]
    /\ intent = [key \in Keys |-> None]
    /\ decision = [id \in Ids |-> "nothing"]
    /\ gateway = [t \in Attempts |-> [stamps |-> Nothing, first |-> Nothing, seen |-> Nothing, sent |-> "nothing"]]
    /\ created = {} /\ resolves = {}
    /\ snapshot = [marks |-> Nothing, changed |-> {}, unchanged |-> {}]
    /\ moments = [attempts |-> [t \in Attempts |-> {}], snapshot |-> {}]

\* IntentApplier.blocks
IsFree(key) == Obeys("intent-blocks-key") => intent[key] = None

\* IntentApplier.intentNamed: a repeated claim creates a new intent, which only its stamp tells from the old one.
Has(stamp) ==
    /\ intent[stamp.key] # None
    /\ IF Obeys("name-intent-by-stamp") THEN intent[stamp.key].stamp = stamp
       ELSE intent[stamp.key].stamp.attempt = stamp.attempt

\* Gives a key its next row. LaneSnapshots observes each such change of a marked key.
Change(key, nextValue, nextIntent) ==
    /\ value' = [value EXCEPT ![key] = nextValue]
    /\ intent' = [intent EXCEPT ![key] = nextIntent]
    /\ snapshot' = IF key \in DOMAIN snapshot.marks THEN [snapshot EXCEPT !.changed = @ \cup {key}] ELSE snapshot

DropIntent(key) == Change(key, value[key], None)
ApplyIntent(key) == Change(key, Append(value[key], Plan[intent[key].stamp.attempt].id), None)

Count(writer, writers) == Cardinality({i \in 1..Len(writers) : writers[i] = writer})
Puts == UNION {{<<key, n>> : n \in 1..Count("put", value[key])} : key \in Keys}

Put(key) ==
    /\ IsFree(key) /\ Cardinality(Puts) < MaxPuts
    /\ Change(key, Append(value[key], "put"), intent[key])
    /\ UNCHANGED <<decision, gateway, created, resolves>>

(***************************************************************************)
(* The gateway's four steps: TransactionAttempt                            *)
(***************************************************************************)

Stamp(t, key, number) == [attempt |-> t, key |-> key, number |-> number]

\* The name of the anchor's intent. A gateway that claims other keys too early would have to guess it.
AnchorStamp(t) == IF Anchor(t) \in Claimed(t) THEN gateway[t].stamps[Anchor(t)] ELSE Stamp(t, Anchor(t), 1)

\* Steps 1 and 2, at the leader. IntentApplier.writeIntent: a claim reaches its key, perhaps long after the decision.
Claim(t, key) ==
    LET stamp == Stamp(t, key, IF Stamp(t, key, 1) \in created THEN 2 ELSE 1)
    IN  /\ intent[key] = None /\ stamp \notin created
        /\ stamp.number = 2 => Cardinality({s \in created : s.number = 2}) < MaxRepeats
        /\ IF key = Anchor(t) THEN Obeys("anchor-remembers-decisions") => decision[Plan[t].id] = "nothing"
           ELSE Obeys("anchor-intent-first") => Anchor(t) \in Claimed(t)
        /\ Change(key, value[key], [stamp |-> stamp, anchor |-> AnchorStamp(t), isCommitted |-> FALSE, others |-> {}])
        /\ created' = created \cup {stamp}
        /\ UNCHANGED <<decision, gateway, resolves>>

\* The response to a claim has the intent's stamp, and the key's value.
NoteClaim(t, key) ==
    /\ key \notin Claimed(t) /\ intent[key] # None /\ intent[key].stamp.attempt = t
    /\ gateway' = [gateway EXCEPT ![t].stamps = @ @@ (key :> intent[key].stamp), ![t].seen = @ @@ (key :> value[key])]
    /\ UNCHANGED <<value, intent, decision, created, resolves, snapshot>>

\* Step 2 also reads the unwritten keys, unless there is only one.
FirstReads(t) == IF Cardinality(Plan[t].reads) > 1 THEN Plan[t].reads ELSE {}

ReadFirst(t, key) ==
    /\ Anchor(t) \in Claimed(t) /\ key \in FirstReads(t) \ DOMAIN gateway[t].first /\ IsFree(key)
    /\ gateway' = [gateway EXCEPT ![t].first = @ @@ (key :> value[key])]
    /\ UNCHANGED <<value, intent, decision, created, resolves, snapshot>>

\* Step 3 reads them again. A key that is unchanged had its value when step 2 ended, and all intents existed.
ReadAgain(t, key) ==
    /\ Anchor(t) \in Claimed(t) /\ key \notin DOMAIN gateway[t].seen /\ IsFree(key)
    /\ Obeys("read-again-after-claims") => Claimed(t) = Written(t) /\ DOMAIN gateway[t].first = FirstReads(t)
    /\ Obeys("compare-both-reads") /\ key \in DOMAIN gateway[t].first => gateway[t].first[key] = value[key]
    /\ gateway' = [gateway EXCEPT ![t].seen = @ @@ (key :> value[key])]
    /\ UNCHANGED <<value, intent, decision, created, resolves, snapshot>>

\* Step 4. The only condition here is that all unwritten keys exist.
SendDecision(t) ==
    /\ gateway[t].sent = "nothing" /\ DOMAIN gateway[t].seen = Written(t) \cup Plan[t].reads
    /\ gateway' = [gateway EXCEPT ![t].sent =
           IF Plan[t].isConditional /\ \E key \in Plan[t].reads : gateway[t].seen[key] = <<>>
           THEN "decline" ELSE "commit"]
    /\ UNCHANGED <<value, intent, decision, created, resolves, snapshot>>

IsUndecided(stamp) == Has(stamp) /\ ~intent[stamp.key].isCommitted

\* IntentApplier.decide: the decision counts only if the anchor still has the intent. The client is then told.
Decide(t) ==
    LET others == {gateway[t].stamps[key] : key \in Plan[t].others} IN
    /\ gateway[t].sent # "nothing" /\ IsUndecided(gateway[t].stamps[Anchor(t)])
    /\ decision' = [decision EXCEPT ![Plan[t].id] = IF @ = "nothing" THEN gateway[t].sent ELSE @]
    /\ IF gateway[t].sent = "commit"
       THEN Change(Anchor(t), value[Anchor(t)], [intent[Anchor(t)] EXCEPT !.isCommitted = TRUE, !.others = others])
       ELSE DropIntent(Anchor(t))
    /\ resolves' = resolves \cup {[stamp |-> other, applies |-> gateway[t].sent = "commit"] : other \in others}
    /\ UNCHANGED <<gateway, created>>

(***************************************************************************)
(* The leaders end the intents, without any gateway: IntentResolver        *)
(***************************************************************************)

IsAnchor(key) == intent[key] # None /\ key = Anchor(intent[key].stamp.attempt)

\* The anchor drops an undecided intent, after its patience or because another key has asked.
AbortAnchor(key) ==
    /\ IsAnchor(key) /\ ~intent[key].isCommitted /\ Obeys("abort-overdue-intents")
    /\ DropIntent(key)
    /\ UNCHANGED <<decision, gateway, created, resolves>>

\* Another key hears that the anchor's intent is gone, so its own intent can never be committed.
AskAnchor(key) ==
    /\ intent[key] # None /\ ~IsAnchor(key)
    /\ Obeys("ask-anchor-before-dropping") => ~Has(intent[key].anchor)
    /\ resolves' = resolves \cup {[stamp |-> intent[key].stamp, applies |-> FALSE]}
    /\ UNCHANGED <<value, intent, decision, gateway, created, snapshot>>

Resolve(key) ==
    /\ \E message \in resolves :
        /\ message.stamp.key = key /\ Has(message.stamp)
        /\ IF message.applies THEN ApplyIntent(key) ELSE DropIntent(key)
    /\ UNCHANGED <<decision, gateway, created, resolves>>

\* The anchor's intent is the only proof of the commit, so it stays until all other keys have applied theirs.
ApplyAnchor(key) ==
    /\ IsAnchor(key) /\ intent[key].isCommitted
    /\ Obeys("apply-anchor-last") => \A other \in intent[key].others : ~Has(other)
    /\ ApplyIntent(key)
    /\ UNCHANGED <<decision, gateway, created, resolves>>

EndIntent(key) == AbortAnchor(key) \/ AskAnchor(key) \/ Resolve(key) \/ ApplyAnchor(key)

(***************************************************************************)
(* A snapshot: ClusterKeyListing and LaneSnapshots. It marks all its keys, *)
(* and then checks that none has changed. Its result is the marked values. *)
(***************************************************************************)

Mark(key) ==
    /\ key \notin DOMAIN snapshot.marks
    /\ Obeys("intent-counts-as-change") => intent[key] = None
    /\ snapshot' = [snapshot EXCEPT !.marks = @ @@ (key :> value[key])]
    /\ UNCHANGED <<value, intent, decision, gateway, created, resolves>>

CheckMark(key) ==
    /\ key \in DOMAIN snapshot.marks \ snapshot.changed
    /\ Obeys("unchanged-in-one-round") => DOMAIN snapshot.marks = SnapshotKeys
    /\ snapshot' = [snapshot EXCEPT !.unchanged = @ \cup {key}]
    /\ UNCHANGED <<value, intent, decision, gateway, created, resolves>>

Step ==
    \/ \E key \in Keys : Put(key) \/ EndIntent(key)
    \/ \E key \in SnapshotKeys : Mark(key) \/ CheckMark(key)
    \/ \E t \in Attempts :
        \/ \E key \in Written(t) : Claim(t, key) \/ NoteClaim(t, key)
        \/ \E key \in Plan[t].reads : ReadFirst(t, key) \/ ReadAgain(t, key)
        \/ SendDecision(t) \/ Decide(t)

(* Notes the values of each moment at which an attempt has all its intents,*)
(* and of each moment during the snapshot at which its keys have none.     *)
Remember ==
    moments' =
        [attempts |-> [t \in Attempts |->
            IF \A key \in Written(t) : intent'[key] # None /\ intent'[key].stamp.attempt = t
            THEN moments.attempts[t] \cup {Only(Written(t) \cup Plan[t].reads, value')}
            ELSE moments.attempts[t]],
         snapshot |->
            IF snapshot'.marks # Nothing /\ \A key \in SnapshotKeys : intent'[key] = None
            THEN moments.snapshot \cup {Only(SnapshotKeys, value')}
            ELSE moments.snapshot]

\* WF says that the leaders do their work eventually. Nothing says that of a gateway.
Spec == Init /\ [][Step /\ Remember]_<<steps, moments>> /\ \A key \in Keys : WF_steps(EndIntent(key) /\ Remember)

(***************************************************************************)
(* The invariants                                                          *)
(***************************************************************************)

\* Each key that a client can read has a committed transaction exactly once, and any other one not at all.
AllOrNothing ==
    \A t \in Attempts : \A key \in {k \in Written(t) : IsFree(k)} :
        Count(Plan[t].id, value[key]) = IF decision[Plan[t].id] = "commit" THEN 1 ELSE 0

\* All values that a committed transaction has seen existed together, while it held all its intents.
OneMoment ==
    \A t \in Attempts :
        LET own == intent[Anchor(t)] IN
        own # None /\ own.isCommitted /\ own.stamp.attempt = t => gateway[t].seen \in moments.attempts[t]

SnapshotIsDone == SnapshotKeys # {} /\ snapshot.unchanged = SnapshotKeys

\* By AllOrNothing, a moment without intents has only whole transactions.
SnapshotIsOneMoment == SnapshotIsDone => snapshot.marks \in moments.snapshot

\* ~> means "leads to".
EveryIntentEnds == \A key \in Keys : intent[key] # None ~> intent[key] = None

(***************************************************************************)
(* States that the models must reach, and the plans of the models          *)
(***************************************************************************)

RetryCommitsAfterAbort ==
    /\ gateway[1].sent = "decline" /\ Plan[1].id = Plan[2].id
    /\ \A key \in Written(2) : Plan[2].id \in Range(value[key])

BothCommit == \A t \in Attempts : \A key \in Written(t) : Plan[t].id \in Range(value[key])

SnapshotHasTransaction == SnapshotIsDone /\ \A key \in SnapshotKeys : "T" \in Range(snapshot.marks[key])

Attempt(id, anchor, others, reads, isConditional) ==
    [id |-> id, anchor |-> anchor, others |-> others, reads |-> reads, isConditional |-> isConditional]

OneTransaction == <<Attempt("T", "a", {"b"}, {"c", "d"}, FALSE)>>
Retried == <<Attempt("T", "a", {"b"}, {"c"}, TRUE), Attempt("T", "a", {"b"}, {"c"}, TRUE)>>
TwoTransactions == <<Attempt("T", "a", {"b"}, {"c"}, FALSE), Attempt("U", "b", {"c"}, {"a"}, FALSE)>>
=============================================================================
