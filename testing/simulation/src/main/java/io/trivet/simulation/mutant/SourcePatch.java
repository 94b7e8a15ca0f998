package io.trivet.simulation.mutant;

import io.trivet.fixture.TestRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Edits sources in memory and compiles the result. The product therefore needs no test hooks.
 *
 * <p>The code that an edit looks for must occur exactly once in its file. White space and comments are ignored.
 */
public final class SourcePatch {
    /** Matches a comment (group 1), a string or character literal, a word, or any other single character. */
    private static final Pattern TOKEN =
            Pattern.compile("(//.*|/\\*(?s:.*?)\\*/)|\"(?:\\\\.|[^\"\\\\])*+\"|'\\\\?.'|\\w+|\\S");

    private static final List<String> SOURCE_FOLDERS = List.of(
            "common", "worker-verticle", "controller-verticle", "tools/local-cluster/src", "testing/simulation");

    private record Edit(String className, String target, String replacement) {
        String applyTo(String source) {
            List<MatchResult> tokens = tokenize(source);
            List<String> words = tokens.stream().map(MatchResult::group).toList();
            List<String> wanted =
                    tokenize(target).stream().map(MatchResult::group).toList();
            int index = Collections.indexOfSubList(words, wanted);
            if (index < 0 || index != Collections.lastIndexOfSubList(words, wanted)) {
                String problem = index < 0 ? "does not occur" : "occurs more than once";
                throw new IllegalStateException(
                        "`%s` %s in %s. Update the patch.".formatted(target, problem, className));
            }
            int start = tokens.get(index).start();
            int end = tokens.get(index + wanted.size() - 1).end();
            return source.substring(0, start) + replacement + source.substring(end);
        }
    }

    private final String className;
    private final List<Edit> edits;

    private SourcePatch(String className, List<Edit> edits) {
        this.className = className;
        this.edits = edits;
    }

    /** Starts a patch of the top-level class with this simple name. */
    public static SourcePatch in(String className) {
        return new SourcePatch(className, List.of());
    }

    /** Directs the following edits to another class. */
    public SourcePatch andIn(String otherClassName) {
        return new SourcePatch(otherClassName, edits);
    }

    public SourcePatch replace(String target, String replacement) {
        List<Edit> extended = new ArrayList<>(edits);
        extended.add(new Edit(className, target, replacement));
        return new SourcePatch(className, extended);
    }

    public SourcePatch remove(String target) {
        return replace(target, "");
    }

    public SourcePatch insertBefore(String target, String code) {
        return replace(target, code + " " + target);
    }

    public SourcePatch insertAfter(String target, String code) {
        return replace(target, target + " " + code);
    }

    /** Returns the class files of the patched sources, by binary name. */
    public Map<String, byte[]> compile() {
        Map<String, String> sources = new HashMap<>();
        for (Edit edit : edits) {
            String source = sources.computeIfAbsent(edit.className(), SourcePatch::readSource);
            sources.put(edit.className(), edit.applyTo(source));
        }
        return InMemoryCompiler.compile(sources);
    }

    private static List<MatchResult> tokenize(String code) {
        return TOKEN.matcher(code)
                .results()
                .filter(token -> token.group(1) == null)
                .toList();
    }

    private static String readSource(String className) {
        List<Path> found = SOURCE_FOLDERS.stream()
                .flatMap(folder -> find(TestRun.ROOT.resolve(folder), className + ".java").stream())
                .toList();
        if (found.size() != 1) {
            throw new IllegalStateException("Expected one class " + className + " to patch, but found " + found);
        }
        try {
            return Files.readString(found.get(0));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Path> find(Path folder, String name) {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.endsWith(name)).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
