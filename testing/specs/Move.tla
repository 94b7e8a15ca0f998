-------------------------------- MODULE Move --------------------------------
(***************************************************************************)
(* A partition moves to other replicas, while clients write a key and its  *)
(* leaders change. The controller may complete, abort or redirect the      *)
(* move. This module shows that no confirmed write is lost on the way, and *)
(* that a joining replica brings no old row back.                          *)
(*                                                                         *)
(* Each new config has the next epoch. A ballot is 10 * epoch + round, so  *)
(* 21 is the first ballot of epoch 2, and it beats all ballots of epoch 1. *)
(* A leader uses the config of its own epoch, however old that config is.  *)
(*                                                                         *)
(* Left out, besides what Register leaves out: retries, which Key covers,  *)
(* lists from the leader's own database, and `trivet recover`, which may   *)
(* lose writes. The cluster map is itself a key, so it is one variable.    *)
(***************************************************************************)
EXTENDS Register

CONSTANTS
    FirstVoters,
    Targets,     \* the sets of voters to which the controller may move the partition
    MaxEpoch,
    MaxWrites

VARIABLES
    configs,   \* the config of each epoch so far; `next` is empty unless a move is running
    removed,   \* the workers that have deleted their rows, because a config has removed them
    written    \* the number of writes so far
move == <<configs, removed, written>>

EpochOf(b) == b \div 10
Epoch == Len(configs)
Current == configs[Epoch]
ConfigOf(b) == configs[EpochOf(b)]
Replicas(config) == config.voters \cup config.next
Joining(config) == config.next \ config.voters

\* Quorum.of: during a move, a quorum needs a majority of the old voters and a majority of the next voters.
Quorums(config) ==
    IF config.next # {} /\ Obeys("joint-quorum")
    THEN {old \cup new : old \in Majorities(config.voters), new \in Majorities(config.next)}
    ELSE Majorities(config.voters)

(* The other workers were replicas long before epoch 1, and still have     *)
(* their rows. They have missed the delete and the purge of the key's old  *)
(* value, 0.                                                               *)
OldRow == [Absent EXCEPT !.ballot = 1, !.step = 1, !.writes = <<0>>]

Init ==
    /\ promise = [w \in Workers |-> 0]
    /\ stored = [w \in Workers |-> IF w \in FirstVoters THEN Absent ELSE OldRow]
    /\ leader = [b \in Ballots |-> NewLeader]
    /\ sent = {}
    /\ configs = <<[voters |-> FirstVoters, next |-> {}, syncedBy |-> 0]>>
    /\ removed = {}
    /\ written = 0

(***************************************************************************)
(* The controller: ReplicaMovePlanner, with the transitions of             *)
(* PartitionConfig. Only completing a move changes the voters.             *)
(***************************************************************************)

Publish(voters, next) ==
    /\ Epoch < MaxEpoch
    /\ configs' = Append(configs, [voters |-> voters, next |-> next, syncedBy |-> 0])
    /\ UNCHANGED <<register, removed, written>>

BeginOrRedirect == \E target \in Targets \ {Current.voters} : Publish(Current.voters, target)

Abort == Current.next # {} /\ Publish(Current.voters, {})

\* The sync of an earlier epoch does not count, because it may have had another target.
Complete ==
    /\ Current.next # {}
    /\ Obeys("sync-before-completing") => Current.syncedBy # 0
    /\ Publish(Current.next, {})

(***************************************************************************)
(* The replicas                                                            *)
(***************************************************************************)

AwaitsWipe(w, epoch) == w \in Joining(configs[epoch]) /\ EpochOf(promise[w]) < epoch

\* The row that w has once it has promised a ballot of this epoch.
RowAfterPromise(w, epoch) == IF Obeys("wipe-before-joining") /\ AwaitsWipe(w, epoch) THEN Absent ELSE stored[w]

\* Acceptor.prepare: a joining replica deletes its rows in the commit of its first promise of the epoch.
PromiseAndWipe(w, b) ==
    /\ b > promise[w]
    /\ promise' = [promise EXCEPT ![w] = b]
    /\ stored' = [stored EXCEPT ![w] = RowAfterPromise(w, EpochOf(b))]
    /\ removed' = IF AwaitsWipe(w, EpochOf(b)) THEN removed \ {w} ELSE removed
    /\ UNCHANGED <<leader, sent, configs, written>>

\* Acceptor.wasRemoved and Acceptor.mayEnterByAccept: an Accept raises the promise too, but it wipes nothing.
MayAccept(w, b) ==
    /\ w \in removed => w \in Replicas(Current)
    /\ Obeys("join-only-by-prepare") => ~AwaitsWipe(w, EpochOf(b))

\* All keys of a partition share one promise, so an Accept for another key raises it too.
AcceptAnotherKey(w, b) == MayAccept(w, b) /\ Promise(w, b)

(* Acceptor.applyConfig: a removed replica deletes its row, and answers no *)
(* more queries, but it keeps its promise. To keep the models small, only  *)
(* a worker with a row from one of their epochs leaves.                    *)
Leave(w) ==
    /\ w \notin Replicas(Current) /\ stored[w] \notin {Absent, OldRow}
    /\ stored' = [stored EXCEPT ![w] = Absent]
    /\ removed' = removed \cup {w}
    /\ promise' = IF Obeys("keep-promises-forever") THEN promise ELSE [promise EXCEPT ![w] = 0]
    /\ UNCHANGED <<leader, sent, configs, written>>

(***************************************************************************)
(* The leaders                                                             *)
(***************************************************************************)

\* WriteBatchApplier: writes go on during a move.
Write(b) ==
    /\ IsIdle(b) /\ written < MaxWrites
    /\ written' = written + 1
    /\ Send(b, [NextRow(b) EXCEPT !.writes = Append(@, written')])
    /\ UNCHANGED <<configs, removed>>

(* NewLeaderVerification: a joining replica may lack every row, and Learn  *)
(* would then restamp them all. So a new leader also trusts a row that is  *)
(* equal on the old voters of its quorum. That is safe for rows of earlier *)
(* epochs, because the sync of this epoch copies them. But a row of this   *)
(* epoch may have reached only A and C after the sync, and the completed   *)
(* move to ABD would lose it.                                              *)
TrustOldVoters(b) ==
    LET config == ConfigOf(b)
        rows == {answer.row : answer \in {a \in leader[b].answers : a.from \in config.voters}}
    IN  /\ IsLearning(b) /\ HasQuorum(Answered(b), Quorums(config))
        /\ Cardinality(rows) = 1
        /\ Obeys("learn-rows-of-this-epoch") =>
               \A answer \in leader[b].answers : EpochOf(answer.row.ballot) < EpochOf(b)
        /\ Know(b, Newest(rows))

(* JoiningReplicaSync: the leader copies its known row with Spread, unless *)
(* the key is absent. A replica that has answered has promised this        *)
(* ballot, and stores that row or has got a newer one since. The code      *)
(* waits for the answer of every joining replica, but safety needs only    *)
(* its promise, which has wiped it.                                        *)
ReportSync(b) ==
    LET hasPromised == {w \in Workers : promise[w] >= b}
        hasRow == {w \in hasPromised : ~IsNewer(leader[b].known, stored[w])}
    IN  /\ EpochOf(b) = Epoch /\ Current.next # {} /\ Current.syncedBy = 0 /\ Knows(b)
        /\ Obeys("sync-every-joiner") => Joining(Current) \subseteq hasPromised
        /\ leader[b].known = Absent \/ HasQuorum(hasRow, Majorities(Current.next))
        /\ configs' = [configs EXCEPT ![Epoch].syncedBy = b]
        /\ UNCHANGED <<register, removed, written>>

\* The steps of Register, for the replicas and quorums of one ballot.
StepOfBallot(b) ==
    LET quorums == Quorums(ConfigOf(b)) IN
    \/ Learn(b, quorums) \/ TrustOldVoters(b) \/ Choose(b, quorums) \/ Spread(b)
    \/ \E w \in Replicas(ConfigOf(b)) :
        \/ AcceptAnotherKey(w, b)
        \/ w \notin removed /\ (Answer(w, b, quorums) \/ OverwriteOrphan(w, b))
        \/ \E message \in sent : message.ballot = b /\ MayAccept(w, b) /\ Accept(w, message)

Next ==
    \/ BeginOrRedirect \/ Abort \/ Complete
    \/ \E w \in Workers : Leave(w)
    \/ \E b \in {b \in Ballots : EpochOf(b) <= Epoch} :
        \/ Write(b) \/ ReportSync(b)
        \/ \E w \in Replicas(ConfigOf(b)) : PromiseAndWipe(w, b)
        \/ StepOfBallot(b) /\ UNCHANGED move

Spec == Init /\ [][Next]_<<register, move>>

(***************************************************************************)
(* The invariants, in addition to NoWriteIsLost and StampsAreUnique        *)
(***************************************************************************)

RowsOfQuorums == {{RowAfterPromise(w, Epoch) : w \in quorum} : quorum \in Quorums(Current)}

\* Whichever quorum of the newest config the next leader asks, it finds all confirmed writes.
NextLeaderFindsConfirmedWrites == \A rows \in RowsOfQuorums : HasConfirmedWrites(rows)

NextLeaderFindsNoOldRow == \A rows \in RowsOfQuorums : 0 \notin Range(Newest(rows).writes)

(* A leader cannot confirm a read once a higher ballot knows the key: no   *)
(* quorum of its own config would still confirm its ballot.                *)
NoReadIsStale ==
    \A early, late \in {b \in Ballots : Knows(b)} :
        early < late => ~HasQuorum({w \in Workers : promise[w] <= early}, Quorums(ConfigOf(early)))

(***************************************************************************)
(* States that the models must reach                                       *)
(***************************************************************************)

HasWrite(b) == Knows(b) /\ leader[b].known.writes # <<>>

\* Leader 21 confirms a write, leader 22 takes over and syncs it, and then the move completes.
MoveCompletesAfterFailover ==
    Current.voters # FirstVoters /\ configs[2].syncedBy = 22 /\ HasWrite(21) /\ HasWrite(22)

MoveIsAbortedAfterWrite ==
    Epoch = 3 /\ Current = configs[1] /\ HasWrite(21)

MoveCompletesAfterRedirect ==
    Epoch = 4 /\ Current.voters = configs[3].next /\ configs[2].next # configs[3].next /\ HasWrite(21)
=============================================================================
