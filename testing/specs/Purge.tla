------------------------------- MODULE Purge -------------------------------
(***************************************************************************)
(* A key is deleted, and its tombstone is removed from all replicas. After *)
(* that, nothing in the key's rows stops an old message or a late retry.   *)
(* This module shows that the deleted value still never returns, that a    *)
(* late retry has no effect, and that the key can be written again.        *)
(*                                                                         *)
(* The operations with odd numbers are puts, and those with even numbers   *)
(* are deletes. Any of them may reach any leader again at any time. A row  *)
(* forgets an operation at once here, and so rejects all up to that one.   *)
(*                                                                         *)
(* Left out, besides what Register leaves out: the grace period, which     *)
(* safety does not need, and the further checks against damaged disks. The *)
(* watermark is itself a key of the partition, so it is one variable.      *)
(***************************************************************************)
EXTENDS Register

CONSTANT Operations

VARIABLES
    watermark,   \* the highest operation that any purged tombstone had
    purges,      \* all Purge messages so far; like an Accept, each may arrive at any time
    reported     \* for each ballot, the tombstones that the replicas have reported so far
purge == <<watermark, purges>>

IsAbsent(row) == row.ballot = 0
IsTombstone(row) == ~IsAbsent(row) /\ row.writes[Len(row.writes)] % 2 = 0

\* No row is left. The invariants still need the history, but no action decides by that of an absent row.
Without(tombstone) == [Absent EXCEPT !.writes = tombstone.writes]

\* Leader 1 has put the value 1 on all replicas, and its Accept may still arrive again.
FirstRow == [Absent EXCEPT !.ballot = 1, !.step = 1, !.writes = <<1>>, !.forgotten = 1]

Init ==
    /\ promise = [w \in Workers |-> 1]
    /\ stored = [w \in Workers |-> FirstRow]
    /\ leader = [b \in Ballots |-> IF b = 1 THEN [NewLeader EXCEPT !.known = FirstRow] ELSE NewLeader]
    /\ sent = {[ballot |-> 1, row |-> FirstRow]}
    /\ watermark = 0
    /\ purges = {}
    /\ reported = [b \in Ballots |-> {}]

\* ChosenRow.state: a key without a row starts from the watermark.
Forgotten(row) == IF IsAbsent(row) /\ Obeys("inherit-the-watermark") THEN watermark ELSE row.forgotten

\* WriteBatchApplier.apply: an operation reaches the leader, for the first time or as a retry.
Apply(b, id) ==
    /\ IsIdle(b) /\ id > Forgotten(leader[b].known)
    /\ Send(b, [NextRow(b) EXCEPT !.writes = Append(@, id), !.forgotten = id])
    /\ UNCHANGED purge

(* TombstonePurge.isAllowed: all Accepts of the deleted value have at most *)
(* the tombstone's ballot. A replica that has promised a higher ballot     *)
(* refuses them, even after the tombstone has gone. The code also waits if *)
(* a repair has sent the key under this ballot. This model shows that      *)
(* safety does not need that.                                              *)
IsAllowed(b, tombstone) == Obeys("purge-under-newer-ballot") => tombstone.ballot < b

(* ExpirySweep.listAllReplicas: each replica that has promised the ballot  *)
(* reports its tombstone. The sweep asks outside the key's queue, so the   *)
(* leader may not know the key yet, and may write it before it uses the    *)
(* reports. The fallback TombstonePurge.readAllReplicas asks in the queue. *)
(* A report only allows further steps, so Next collects all possible ones. *)
Reports(b) ==
    {[from |-> w, row |-> stored[w]] :
        w \in {v \in Workers : promise[v] = b /\ IsTombstone(stored[v]) /\ IsAllowed(b, stored[v])}}

(* TombstonePurge.isStillPurgeable: in the key's queue, only reports of    *)
(* the known row count. TombstonePurge.isEnough: a replica that has missed *)
(* the delete would bring the value back.                                  *)
IsConfirmed(b) ==
    LET holders == {report.from : report \in {r \in reported[b] : HasSameStamp(r.row, leader[b].known)}} IN
    /\ IsIdle(b)
    /\ IF Obeys("purge-only-if-everywhere") THEN holders = Workers ELSE holders \in Majorities(Workers)

\* TombstonePurge.raiseWatermark
RaiseWatermark(b) ==
    /\ IsConfirmed(b)
    /\ watermark' = Max({watermark, leader[b].known.forgotten})
    /\ UNCHANGED <<register, purges>>

\* TombstonePurge.purge: the leader takes the key for absent at once, and waits for no replica.
SendPurge(b) ==
    /\ IsConfirmed(b)
    /\ Obeys("watermark-before-purge") => watermark >= leader[b].known.forgotten
    /\ purges' = purges \cup {[ballot |-> b, row |-> leader[b].known]}
    /\ Know(b, Without(leader[b].known))
    /\ UNCHANGED watermark

\* Acceptor.purge: the key may have a new value by now, which must stay.
Remove(w, message) ==
    /\ promise[w] = message.ballot
    /\ Obeys("purge-exact-stamp") => HasSameStamp(stored[w], message.row)
    /\ stored' = [stored EXCEPT ![w] = Without(message.row)]
    /\ UNCHANGED <<promise, leader, sent, purge>>

\* KeyQueue.overwriteOrphan: a replica that has missed a purge gets a new tombstone, which starts from the watermark.
WriteTombstone(b, absent) == Send(b, [absent EXCEPT !.ballot = b, !.step = 1, !.forgotten = Forgotten(absent)])

Repair(w, b) ==
    IF IsIdle(b) /\ IsAbsent(leader[b].known)
    THEN promise[w] = b /\ ~IsAbsent(stored[w]) /\ WriteTombstone(b, leader[b].known)
    ELSE OverwriteOrphan(w, b)

\* RowVote: a new leader does the same if it finds such a tombstone beside a replica without a row.
LearnPurged(b) ==
    LET rows == {answer.row : answer \in leader[b].answers} IN
    /\ IsLearning(b) /\ Answered(b) \in Majorities(Workers) /\ \E row \in rows : IsAbsent(row)
    /\ IsTombstone(Newest(rows)) /\ Newest(rows).forgotten <= watermark
    /\ WriteTombstone(b, Without(Newest(rows)))

\* The steps of Register. Spread also sends the tombstone to replicas that lack it.
StepOfBallot(b) ==
    LET quorums == Majorities(Workers) IN
    \/ Learn(b, quorums) \/ LearnPurged(b) \/ Choose(b, quorums) \/ Spread(b)
    \/ \E w \in Workers : Promise(w, b) \/ Answer(w, b, quorums) \/ Repair(w, b)

Step ==
    \/ \E b \in Ballots :
        \/ StepOfBallot(b) /\ UNCHANGED purge
        \/ \E id \in Operations : Apply(b, id)
        \/ RaiseWatermark(b) \/ SendPurge(b)
    \/ \E w \in Workers :
        \/ \E message \in sent : Accept(w, message) /\ UNCHANGED purge
        \/ \E message \in purges : Remove(w, message)

Next == Step /\ reported' = [b \in Ballots |-> reported[b] \cup Reports(b)']

Spec == Init /\ [][Next]_<<register, purge, reported>>

(***************************************************************************)
(* The invariants. A delete is a write, so NoWriteIsLost and               *)
(* EveryQuorumHasConfirmedWrites say that a deleted value never returns.   *)
(***************************************************************************)

LateRetryHasNoEffect == \A m \in sent : Cardinality(Range(m.row.writes)) = Len(m.row.writes)

(***************************************************************************)
(* States that the models must reach                                       *)
(***************************************************************************)

AllConfirmBeforeKeyIsKnown == \E b \in Ballots : ~Knows(b) /\ {report.from : report \in reported[b]} = Workers

NoRowIsLeft == \A w \in Workers : IsAbsent(stored[w])

KeyIsWrittenAfterPurge ==
    \E message \in purges : leader[message.ballot].known.writes = <<1, 2, 3>>
=============================================================================
