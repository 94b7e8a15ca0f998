------------------------------ MODULE Register ------------------------------
(***************************************************************************)
(* One key on its replicas: how a leader learns the key, and writes it.    *)
(* Key, Move and Purge build on this module, so read it first.             *)
(* docs/internals/specifications.md explains the notation.                 *)
(*                                                                         *)
(* A leader is known by its ballot. A failover needs no action, because    *)
(* every ballot may act at any time, also beside a newer one.              *)
(*                                                                         *)
(* The network. An Accept stays in `sent` forever, so it may arrive late,  *)
(* several times or never. Other requests carry only a ballot, and may     *)
(* arrive at any time. A response is noted at the leader at once, but the  *)
(* leader may use it much later, or never.                                 *)
(*                                                                         *)
(* Restarts. A leader that restarts loses its memory, so its ballot takes  *)
(* no more steps, and it goes on under another ballot. A replica keeps     *)
(* what it has committed.                                                  *)
(*                                                                         *)
(* Left out: damaged and restored databases, batches of writes, expiry,    *)
(* and the leader's cache. In the code, a leader reloads an evicted key    *)
(* from its own database, and may keep its known rows when it renews its   *)
(* ballot. Here, it never evicts, and each ballot learns the key again.    *)
(***************************************************************************)
EXTENDS Rules

CONSTANTS Workers, Ballots

VARIABLES
    promise,   \* for each worker, the highest ballot that it has promised
    stored,    \* for each worker, its row of the key
    leader,    \* for each ballot, the memory of its leader
    sent       \* all Accept messages so far
register == <<promise, stored, leader, sent>>

Majorities(voters) == {some \in SUBSET voters : 2 * Cardinality(some) > Cardinality(voters)}

(***************************************************************************)
(* Rows. The ballot and the step are the row's stamp. Instead of a value,  *)
(* a row has the history of all writes that have led to it, so that a lost *)
(* or repeated write is visible. Key explains the other two fields.        *)
(***************************************************************************)
Absent == [ballot |-> 0, step |-> 0, writes |-> <<>>, recent |-> {}, forgotten |-> 0]

IsNewer(a, b) == a.ballot > b.ballot \/ (a.ballot = b.ballot /\ a.step > b.step)
HasSameStamp(a, b) == a.ballot = b.ballot /\ a.step = b.step
Newest(rows) == CHOOSE row \in rows : \A other \in rows : ~IsNewer(other, row)

NewLeader ==
    [answers |-> {},     \* the rows that replicas have reported while the leader learns the key
     known |-> None,     \* the chosen row, which clients may see
     writing |-> None,   \* the row that is on its way to a quorum
     accepted |-> {}]    \* the replicas that have stored that row

RegisterInit ==
    /\ promise = [w \in Workers |-> 0]
    /\ stored = [w \in Workers |-> Absent]
    /\ leader = [b \in Ballots |-> NewLeader]
    /\ sent = {}

Knows(b) == leader[b].known # None
IsWriting(b) == leader[b].writing # None
IsLearning(b) == ~Knows(b) /\ ~IsWriting(b)
\* KeyQueue runs one task of a key at a time.
IsIdle(b) == Knows(b) /\ ~IsWriting(b)
Answered(b) == {answer.from : answer \in leader[b].answers}
HasQuorum(workers, quorums) == \E quorum \in quorums : quorum \subseteq workers

(***************************************************************************)
(* The replicas                                                            *)
(***************************************************************************)

\* Acceptor.prepare: worker w promises to refuse all ballots below b.
Promise(w, b) ==
    /\ b > promise[w]
    /\ promise' = [promise EXCEPT ![w] = b]
    /\ UNCHANGED <<stored, leader, sent>>

\* Acceptor.query: w reports its row to a leader that has no quorum of answers yet.
Answer(w, b, quorums) ==
    /\ IsLearning(b) /\ w \notin Answered(b) /\ ~HasQuorum(Answered(b), quorums)
    /\ Obeys("quorum-promises-first") => promise[w] = b
    /\ leader' = [leader EXCEPT ![b].answers = @ \cup {[from |-> w, row |-> stored[w]]}]
    /\ UNCHANGED <<promise, stored, sent>>

\* Acceptor.accept: w stores the row of a message, and confirms that to the leader.
Accept(w, message) ==
    LET b == message.ballot
        isStored == Obeys("store-only-newer-rows") => ~IsNewer(stored[w], message.row)
    IN  /\ Obeys("refuse-lower-ballots") => b >= promise[w]
        /\ promise' = [promise EXCEPT ![w] = Max({@, b})]
        /\ stored' = IF isStored THEN [stored EXCEPT ![w] = message.row] ELSE stored
        /\ leader' = IF isStored /\ leader[b].writing = message.row
                     THEN [leader EXCEPT ![b].accepted = @ \cup {w}] ELSE leader
        /\ UNCHANGED sent

(***************************************************************************)
(* The leaders                                                             *)
(***************************************************************************)

\* ChosenRow.learn
Know(b, row) ==
    /\ leader' = [leader EXCEPT ![b] = [NewLeader EXCEPT !.known = row]]
    /\ UNCHANGED <<promise, stored, sent>>

\* AcceptRound.start
Send(b, row) ==
    /\ leader' = [leader EXCEPT ![b].answers = {}, ![b].writing = row]
    /\ sent' = sent \cup {[ballot |-> b, row |-> row]}
    /\ UNCHANGED <<promise, stored>>

\* WriteBatchApplier.toRow: the successor of the known row.
NextRow(b) == [leader[b].known EXCEPT !.ballot = b, !.step = @ + 1]

(* KeyLearner: the leader takes the newest row of a quorum. If no quorum   *)
(* has that row, the leader cannot tell whether it was chosen. It then     *)
(* writes the row again under its own ballot, so that the row beats every  *)
(* row that an earlier leader may have left on the other replicas.         *)
Learn(b, quorums) ==
    /\ IsLearning(b) /\ HasQuorum(Answered(b), quorums)
    /\ LET newest == Newest({answer.row : answer \in leader[b].answers})
           holders == {answer.from : answer \in {a \in leader[b].answers : HasSameStamp(a.row, newest)}}
       IN  IF HasQuorum(holders, quorums) \/ ~Obeys("learn-from-quorum") THEN Know(b, newest)
           ELSE IF Obeys("restamp-before-use") THEN Send(b, [newest EXCEPT !.ballot = b])
           ELSE Send(b, newest)

\* AcceptRound.onAccepted: a row that a quorum has stored is chosen.
Choose(b, quorums) ==
    /\ IsWriting(b) /\ HasQuorum(leader[b].accepted, quorums)
    /\ Know(b, leader[b].writing)

\* KeyRepair.push: only a known row may travel with its old stamp.
Spread(b) ==
    /\ IsIdle(b) /\ leader[b].known.ballot > 0
    /\ sent' = sent \cup {[ballot |-> b, row |-> leader[b].known]}
    /\ UNCHANGED <<promise, stored, leader>>

(* KeyQueue.overwriteOrphan: w has a newer row that was never chosen. Its  *)
(* ballot is lower than b, so restamping the known row beats it. An absent *)
(* key has step 0, and gets a first row without a value.                   *)
OverwriteOrphan(w, b) ==
    /\ IsIdle(b) /\ promise[w] = b /\ IsNewer(stored[w], leader[b].known)
    /\ Send(b, [leader[b].known EXCEPT !.ballot = b, !.step = Max({@, 1})])

(* Two bugs that never happen while the rules are obeyed. DurableAnswer    *)
(* lets a replica answer only after its commit, so a restart changes       *)
(* nothing. AcceptRound resends its row until the leadership ends.         *)
RestartAndForget(w) ==
    /\ ~Obeys("store-before-answering")
    /\ promise' = [promise EXCEPT ![w] = 0]
    /\ UNCHANGED <<stored, leader, sent>>

GiveUp(b) ==
    /\ ~Obeys("finish-every-write") /\ IsWriting(b)
    /\ leader' = [leader EXCEPT ![b] = NewLeader]
    /\ UNCHANGED <<promise, stored, sent>>

\* All of the above, for a key whose replicas never change.
RegisterNext ==
    LET quorums == Majorities(Workers) IN
    \/ \E w \in Workers, b \in Ballots : Promise(w, b) \/ Answer(w, b, quorums) \/ OverwriteOrphan(w, b)
    \/ \E w \in Workers : RestartAndForget(w) \/ \E message \in sent : Accept(w, message)
    \/ \E b \in Ballots : Learn(b, quorums) \/ Choose(b, quorums) \/ GiveUp(b) \/ Spread(b)

(***************************************************************************)
(* The invariants. Clients see only known rows, so a write is confirmed    *)
(* once it is in the known row of some leader.                             *)
(***************************************************************************)

\* A later leader has all writes that an earlier leader has confirmed, in the same order.
NoWriteIsLost ==
    \A early, late \in {b \in Ballots : Knows(b)} :
        early < late => IsPrefix(leader[early].known.writes, leader[late].known.writes)

(* The reason for that: whichever quorum the next leader asks, the newest  *)
(* row in it has all confirmed writes. This also checks one failover more  *)
(* than a model has ballots for.                                           *)
HasConfirmedWrites(rows) ==
    \A b \in Ballots : Knows(b) => IsPrefix(leader[b].known.writes, Newest(rows).writes)

EveryQuorumHasConfirmedWrites ==
    \A quorum \in Majorities(Workers) : HasConfirmedWrites({stored[w] : w \in quorum})

\* Replicas compare only stamps, so a stamp must identify its row.
StampsAreUnique == \A m, n \in sent : HasSameStamp(m.row, n.row) => m.row = n.row

\* Lets TLC skip the states that differ only in the names of the workers.
AnyWorkers == Permutations(Workers)
=============================================================================
