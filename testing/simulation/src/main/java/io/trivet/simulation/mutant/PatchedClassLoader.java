package io.trivet.simulation.mutant;

import io.trivet.simulation.answer.AnswerCounts;
import io.trivet.simulation.run.LogCapture;
import io.trivet.simulation.run.RunCounters;
import io.trivet.simulation.run.RunOptions;
import io.trivet.simulation.run.RunResult;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Set;

/** Loads a private copy of Trivet and its simulation, in which patched classes replace the original ones. */
final class PatchedClassLoader extends ClassLoader {
    /** These types cross the class loader boundary, so both sides must use the same classes. */
    private static final Set<String> SHARED = Set.of(
            Simulator.class.getName(),
            RunOptions.class.getName(),
            LogCapture.class.getName(),
            RunResult.class.getName(),
            RunCounters.class.getName(),
            AnswerCounts.class.getName());

    private final Map<String, byte[]> patched;

    PatchedClassLoader(Map<String, byte[]> patched) {
        super(PatchedClassLoader.class.getClassLoader());
        this.patched = patched;
    }

    Simulator newSimulator() {
        try {
            return (Simulator)
                    loadClass(Simulator.Direct.class.getName()).getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot load the patched simulation", e);
        }
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("io.trivet.") || SHARED.contains(name)) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        if (loaded != null) {
            return loaded;
        }
        byte[] bytes = patched.containsKey(name) ? patched.get(name) : readOriginal(name);
        return defineClass(name, bytes, 0, bytes.length);
    }

    private byte[] readOriginal(String name) throws ClassNotFoundException {
        try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }
}
