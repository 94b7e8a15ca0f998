package io.trivet.k8s;

import java.util.ArrayList;
import java.util.List;

/** Checks one aspect of an overlay's manifests. */
@FunctionalInterface
interface ManifestCheck {
    void check(Manifests manifests, Problems problems);

    /** Collects a message for each violated requirement. */
    final class Problems {
        private final List<String> messages = new ArrayList<>();

        void require(boolean condition, String format, Object... arguments) {
            if (!condition) {
                messages.add(format.formatted(arguments));
            }
        }

        List<String> messages() {
            return messages;
        }
    }

    default List<String> problems(Manifests manifests) {
        Problems problems = new Problems();
        check(manifests, problems);
        return problems.messages();
    }
}
