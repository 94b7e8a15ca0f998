-------------------------------- MODULE List --------------------------------
(***************************************************************************)
(* A gateway lists one key in one round trip. It asks the leader and the   *)
(* other replicas at once, and checks their answers itself. This module    *)
(* shows that the list is not stale and has only chosen rows, while        *)
(* leaders and replicas change, and which damage it notices.               *)
(*                                                                         *)
(* It relies on Register and Move: a write takes one step here, and a new  *)
(* leader finds the newest chosen row in one step. A row is the number of  *)
(* its write, or 0 if the key is absent. A ballot has three digits: epoch, *)
(* round and worker. So 213 is worker 3's first ballot in epoch 2.         *)
(*                                                                         *)
(* Left out: keys that a list reads like a GET, because they are dirty or  *)
(* differ on the witness (see Key); the load of a cached folder, which     *)
(* needs a witness too; fences, purges, snapshots and a single voter.      *)
(* Damage hits only a leader's row, and brings back only a chosen row.     *)
(***************************************************************************)
EXTENDS Rules

CONSTANTS
    Workers, Targets, MaxEpoch, MaxWrites,   \* as in Move
    Ballots,    \* the ballots that may be elected or listed under
    HasDamage   \* whether a disk may be damaged, once

VARIABLES
    configs,   \* as in Move
    promise,   \* for each worker, the highest ballot that it has promised
    stored,    \* for each worker, its row
    removed,   \* the workers that have dropped their rows, until their next wipe
    leader,    \* for each worker, its ballot, its known row, and since which ballot it is verified (or 0)
    won,       \* the ballots that a quorum has promised
    written,   \* the number of writes so far
    chosen,    \* the rows that a quorum has stored
    had,       \* for each worker, the newest chosen row that it has ever stored; only the invariants use it
    damage,    \* None, or the newest row that all replicas had when the damage happened
    list       \* the gateway's list, once it has begun
cluster == <<configs, promise, stored, removed, leader, won, written, chosen, had, damage>>

EpochOf(b) == b \div 100
WorkerOf(b) == b % 10
Current == configs[Len(configs)]
Replicas(config) == config.voters \cup config.next
IsJoining(w, b) == w \in configs[EpochOf(b)].next \ configs[EpochOf(b)].voters
IsMajority(some, all) == 2 * Cardinality(some \cap all) > Cardinality(all)
IsQuorum(some, config) == IsMajority(some, config.voters) /\ (config.next = {} \/ IsMajority(some, config.next))
Promised(b) == {w \in Workers : promise[w] = b}
IsLeading(w) == leader[w].since > 0 /\ leader[w].ballot \in won
NewestOnAll(workers) == Max({row \in chosen : \A w \in workers : had[w] >= row})

\* Worker 1 leads the voters 1, 2 and 3.
Init ==
    /\ configs = <<[voters |-> 1..3, next |-> {}]>>
    /\ promise = [w \in Workers |-> IF w \in 1..3 THEN 111 ELSE 0]
    /\ stored = [w \in Workers |-> 0] /\ had = stored
    /\ leader = [w \in Workers |-> LET b == IF w = 1 THEN 111 ELSE 0 IN [ballot |-> b, known |-> 0, since |-> b]]
    /\ won = {111} /\ removed = {} /\ written = 0 /\ chosen = {0} /\ damage = None /\ list = None

(***************************************************************************)
(* The cluster                                                             *)
(***************************************************************************)

(* Acceptor.prepare. A worker promises its own ballot first. If it leads   *)
(* already, that starts a BallotRenewal, during which it keeps its memory. *)
Promise(w, b) ==
    LET wipes == IsJoining(w, b) /\ EpochOf(promise[w]) < EpochOf(b) IN
    /\ EpochOf(b) <= Len(configs) /\ w \in Replicas(configs[EpochOf(b)])
    /\ b > promise[w] /\ (w \in removed => wipes)
    /\ IF w = WorkerOf(b) THEN leader' = [leader EXCEPT ![w].ballot = b]
       ELSE leader[WorkerOf(b)].ballot = b /\ UNCHANGED leader
    /\ promise' = [promise EXCEPT ![w] = b]
    /\ stored' = IF wipes THEN [stored EXCEPT ![w] = 0] ELSE stored
    /\ removed' = removed \ {w}
    /\ UNCHANGED <<configs, won, written, chosen, damage>>

(* BallotRenewal.finish keeps the memory if no other leader has come in    *)
(* between. Otherwise NewLeaderVerification stores the chosen row.         *)
Win(w) ==
    LET b == leader[w].ballot
        since == leader[w].since
        keeps == /\ since > 0 /\ \A other \in won : other > since => WorkerOf(other) = w
                 /\ IsJoining(w, b) => EpochOf(since) = EpochOf(b)
    IN  /\ b \in Ballots \ won /\ promise[w] = b /\ w \notin removed
        /\ IsQuorum(Promised(b), configs[EpochOf(b)])
        /\ won' = won \cup {b}
        /\ IF keeps THEN UNCHANGED <<leader, stored>>
           ELSE /\ leader' = [leader EXCEPT ![w].known = Max(chosen), ![w].since = b]
                /\ stored' = [stored EXCEPT ![w] = Max(chosen)]
        /\ UNCHANGED <<configs, promise, removed, written, chosen, damage>>

(* AcceptRound: a new row reaches the leader and some other replicas. If   *)
(* they are not a quorum, the key stays dirty until the leadership ends.   *)
Write(w, some) ==
    LET row == written + 1
        isChosen == IsQuorum(some, configs[EpochOf(leader[w].ballot)])
    IN  /\ row <= MaxWrites /\ IsLeading(w) /\ w \in some
        /\ written' = row /\ chosen' = IF isChosen THEN chosen \cup {row} ELSE chosen
        /\ stored' = [v \in Workers |-> IF v \in some THEN row ELSE stored[v]]
        /\ leader' = IF isChosen THEN [leader EXCEPT ![w].known = row] ELSE [leader EXCEPT ![w].since = 0]
        /\ UNCHANGED <<configs, promise, removed, won, damage>>

\* KeyRepair and JoiningReplicaSync: replica v gets the known row of leader w.
Repair(w, v) ==
    /\ IsLeading(w) /\ stored[v] # leader[w].known
    /\ stored' = [stored EXCEPT ![v] = leader[w].known]
    /\ UNCHANGED <<configs, promise, removed, leader, won, written, chosen, damage>>

\* ReplicaMovePlanner: the controller begins, redirects, aborts or completes a move.
Reconfigure ==
    LET isSynced == \E w \in Workers :
            /\ IsLeading(w) /\ EpochOf(leader[w].ballot) = Len(configs)
            /\ \A v \in Current.next \ Current.voters : promise[v] = leader[w].ballot /\ stored[v] = leader[w].known
        Publish(voters, next) == configs' = Append(configs, [voters |-> voters, next |-> next])
    IN  /\ Len(configs) < MaxEpoch
        /\ \/ \E target \in Targets \ {Current.voters, Current.next} : Publish(Current.voters, target)
           \/ Current.next # {} /\ Publish(Current.voters, {})
           \/ Current.next # {} /\ isSynced /\ Publish(Current.next, {})
        /\ UNCHANGED <<promise, stored, removed, leader, won, written, chosen, damage>>

\* Acceptor.applyConfig: w learns, however late, that a map has removed it. It resigns, and drops its row.
Leave(w) ==
    /\ stored[w] # 0 /\ \E epoch \in EpochOf(promise[w]) + 1..Len(configs) : w \notin Replicas(configs[epoch])
    /\ removed' = removed \cup {w}
    /\ stored' = [stored EXCEPT ![w] = 0]
    /\ leader' = [leader EXCEPT ![w].since = 0]
    /\ UNCHANGED <<configs, promise, won, written, chosen, damage>>

\* The disk of a leader loses its row, or brings back an older one.
Damage(w) ==
    /\ HasDamage /\ damage = None /\ leader[w].since > 0
    /\ \E old \in chosen : old < stored[w] /\ stored' = [stored EXCEPT ![w] = old]
    /\ damage' = [onAll |-> NewestOnAll(Replicas(Current))]
    /\ UNCHANGED <<configs, promise, removed, leader, won, written, chosen>>

(***************************************************************************)
(* The list. Its requests arrive in any order, at any time, or never.      *)
(***************************************************************************)

(* CrossCheck: the gateway has the config of any epoch so far. To keep the *)
(* models small, it guesses which ballot the leader will report, and so    *)
(* can drop at once each answer that ListProof would not count. Only the   *)
(* invariants use `confirmed` and `onAllVoters`.                           *)
Begin(epoch, b) ==
    /\ b >= leader[WorkerOf(b)].ballot
    /\ Obeys("confirm-in-leaders-epoch") => EpochOf(b) = epoch
    /\ list' = [epoch |-> epoch, ballot |-> b, page |-> None, votes |-> {}, witnessed |-> None,
                confirmed |-> Max(chosen), onAllVoters |-> NewestOnAll(configs[epoch].voters)]

Asked == WorkerOf(list.ballot)

\* LaneScan: a verified leader, which may be outdated, reads its database or its FolderCache. We check both.
Scan ==
    /\ list.page = None /\ leader[Asked].since > 0
    /\ list' = [list EXCEPT !.page =
                    [row |-> stored[Asked], cached |-> leader[Asked].known, since |-> leader[Asked].since]]

(* LeaderGroup.ballots: after the scan, the leader reports its ballot,     *)
(* which is its own vote. A renewed ballot that has not won yet may hide   *)
(* another leader, and so may a ballot that has won since the scan began.  *)
ReportBallot ==
    /\ list.page # None /\ leader[Asked].ballot = list.ballot
    /\ Obeys("report-only-won-ballots") =>
           /\ list.ballot \in won
           /\ leader[Asked].since = list.page.since
           /\ promise[Asked] = list.ballot
    /\ list' = [list EXCEPT !.votes = @ \cup {Asked}]

(* LaneReplicas.usablePromise: another replica reports its promise. A      *)
(* lower one counts too, because w has not helped a higher ballot to win.  *)
ReportPromise(w) ==
    /\ ~IsQuorum(list.votes \cup {Asked}, configs[list.epoch])
    /\ w \notin removed /\ EpochOf(promise[w]) = list.epoch
    /\ Obeys("confirm-lists-at-gateway") => promise[w] <= list.ballot
    /\ list' = [list EXCEPT !.votes = @ \cup {w}]

(* LaneScan: a witness reports its row, and checks its state after the     *)
(* query. A replica that is joining, was removed, or was wiped in a later  *)
(* epoch would agree with a leader that has lost the row.                  *)
Witness(w) ==
    /\ list.witnessed = None
    /\ Obeys("witness-keeps-its-rows") =>
           /\ w \in configs[list.epoch].voters
           /\ w \notin removed
           /\ EpochOf(promise[w]) = list.epoch
    /\ list' = [list EXCEPT !.witnessed = [row |-> stored[w]]]

\* ListProof: the rows that the gateway may return. A cached row needs no witness.
Shown ==
    IF list = None \/ Asked \notin list.votes \/ ~IsQuorum(list.votes, configs[list.epoch]) THEN {}
    ELSE IF Obeys("list-with-a-witness") /\ list.witnessed # [row |-> list.page.row] THEN {list.page.cached}
    ELSE {list.page.cached, list.page.row}

ClusterNext ==
    \/ Reconfigure
    \/ \E w \in Workers :
        LET followers == Promised(leader[w].ballot) \ removed IN
        \/ Win(w) \/ Leave(w) \/ Damage(w) \/ \E b \in Ballots : Promise(w, b)
        \/ IsLeading(w) /\ ((\E some \in SUBSET followers : Write(w, some)) \/ (\E v \in followers : Repair(w, v)))

ListNext ==
    IF list = None THEN \E epoch \in DOMAIN configs, b \in Ballots : Begin(epoch, b)
    ELSE \/ Scan \/ ReportBallot
         \/ \E w \in Replicas(configs[list.epoch]) \ {Asked} : ReportPromise(w) \/ Witness(w)

Next ==
    \/ /\ ClusterNext /\ UNCHANGED list
       /\ had' = [w \in Workers |-> IF HasDamage /\ stored'[w] \in chosen' THEN Max({had[w], stored'[w]}) ELSE had[w]]
    \/ ListNext /\ UNCHANGED cluster

Spec == Init /\ [][Next]_<<cluster, list>>

(***************************************************************************)
(* The invariants, and the states that the models must reach               *)
(***************************************************************************)

(* A list has every write that was confirmed before it began. It may lack  *)
(* one from before the leader's scan, because the votes may be earlier.    *)
NoListIsStale == damage = None => \A row \in Shown : row >= list.confirmed

ListHasOnlyChosenRows == Shown \subseteq chosen

(* Despite damage, it has every write that all voters of the gateway's     *)
(* config had stored before it began. A newer map may have removed one.    *)
DamageHidesNoWrite == \A row \in Shown : row >= list.onAllVoters

(* It is not enough that all replicas had the write before the damage. The *)
(* witness answers, then gets the write, and then the leader loses it.     *)
EarlyWitnessMissesDamage == damage # None /\ \E row \in Shown : row < list.confirmed /\ row < damage.onAll

ListSpansRenewal == Shown = {1} /\ list.page.since < list.ballot

JoiningLeaderLists == Shown = {1} /\ IsJoining(Asked, list.ballot)
=============================================================================
