package io.trivet.core.consensus.key;

import io.trivet.core.consensus.election.Leadership;
import io.trivet.core.consensus.election.ReadConfirmation;
import io.trivet.core.consensus.tracking.SentRows;
import io.trivet.core.history.HistoryRules;
import io.trivet.core.sharing.SharingCache;

/** The parts of a leader that all its {@link KeyQueue}s use. A reference to each would make every key larger. */
public record KeyContext(
        Leadership leadership,
        ReadConfirmation confirmation,
        SentRows sent,
        IntentResolver intents,
        FinishedOperations finished,
        SharingCache sharing,
        HistoryRules.Cache historyRules,
        LargeLockThrottle largeLocks,
        ValueMemory memory) {}
