------------------------------- MODULE Rules -------------------------------
(* A check that cannot fail proves nothing. So each rule of the protocol   *)
(* has a switch, and testing/check-specs expects a counterexample from the *)
(* run that turns it off. docs/internals/rules.md explains the rules.      *)
EXTENDS Naturals, Sequences, FiniteSets, TLC

CONSTANT Broken   \* the name of the rule that this run breaks, or "none"

(* Read every Obeys as TRUE. "Obeys(rule) => condition" then is just the   *)
(* condition, and an ELSE after it shows the bug that the rule prevents.   *)
Obeys(rule) == rule # Broken

None == [none |-> TRUE]
Range(sequence) == {sequence[i] : i \in 1..Len(sequence)}
IsPrefix(short, long) == Len(short) <= Len(long) /\ SubSeq(long, 1, Len(short)) = short
Max(numbers) == CHOOSE n \in numbers : \A other \in numbers : n >= other
=============================================================================
