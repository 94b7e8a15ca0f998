package io.trivet.system.check;

import static io.trivet.system.check.BankLedger.ACCOUNTS;
import static io.trivet.system.check.BankLedger.OPENING_BALANCE;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.trivet.system.check.BankLedger.Transfer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BankLedgerTest {
    private final BankLedger ledger = new BankLedger();
    private final Transfer transfer = new Transfer(ACCOUNTS.get(0), ACCOUNTS.get(1), 5, ledger.newCounter());

    private Map<String, Long> balances(long withdrawn, long deposited) {
        Map<String, Long> balances = new HashMap<>();
        ACCOUNTS.forEach(account -> balances.put(account, OPENING_BALANCE));
        balances.put(transfer.from(), OPENING_BALANCE - withdrawn);
        balances.put(transfer.to(), OPENING_BALANCE + deposited);
        return balances;
    }

    @Test
    void rejectsHalfATransfer() {
        BankLedger.checkSum("A read", balances(5, 5));
        assertThrows(GuaranteeViolation.class, () -> BankLedger.checkSum("A read", balances(5, 0)));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 3})
    void rejectsALostOrRepeatedTransferAtOnce(long count) {
        ledger.confirmed(transfer, Optional.empty());
        assertThrows(GuaranteeViolation.class, () -> ledger.confirmed(transfer, Optional.of(count)));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1})
    void theCounterDecidesAnUnknownTransfer(long count) {
        ledger.unknown(transfer);
        ledger.checkFinalCounter(transfer.counter(), count);
        ledger.checkFinalBalances(balances(5 * count, 5 * count));
        long other = 5 * (1 - count);
        assertThrows(GuaranteeViolation.class, () -> ledger.checkFinalBalances(balances(other, other)));
    }

    @Test
    void anUnknownTransferHappensAtMostOnce() {
        ledger.unknown(transfer);
        assertThrows(GuaranteeViolation.class, () -> ledger.checkFinalCounter(transfer.counter(), 2));
    }
}
