package io.trivet.worker.role;

import io.trivet.membership.AddressLookup;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Knows the main addresses of some nodes, and no lanes. */
record FakeDirectory(Map<UUID, String> addresses) implements AddressLookup {
    @Override
    public Optional<String> laneAddress(int worker, int partition) {
        return Optional.empty();
    }

    @Override
    public List<String> laneAddresses(int worker) {
        return List.of();
    }

    @Override
    public Optional<String> mainAddress(UUID identity) {
        return Optional.ofNullable(addresses.get(identity));
    }

    @Override
    public Optional<String> newestMapAddress() {
        return Optional.empty();
    }
}
