package io.trivet.k8s;

import java.util.ArrayList;
import java.util.List;

/** Looks at one side of all manifests of an overlay, and names what is wrong. */
@FunctionalInterface
interface ManifestCheck {
    void check(Manifests manifests, Problems problems);

    /** What was found. */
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
