package io.trivet.cli.keys;

import io.trivet.cli.terminal.CliFailure;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.function.Consumer;

/** A POSIX signal that this process has received. */
record ProcessSignal(String name, int number) {
    /** Uses reflection, because the compiler warns about the JDK's only API for signals, and warnings are errors. */
    static void handleAll(Consumer<ProcessSignal> handler) {
        try {
            Class<?> signalType = Class.forName("sun.misc.Signal");
            Class<?> handlerType = Class.forName("sun.misc.SignalHandler");
            for (String name : List.of("HUP", "INT", "TERM", "USR1")) {
                Object signal = signalType.getConstructor(String.class).newInstance(name);
                int number = (int) signalType.getMethod("getNumber").invoke(signal);
                Object proxy = Proxy.newProxyInstance(
                        ProcessSignal.class.getClassLoader(),
                        new Class<?>[] {handlerType},
                        (self, method, arguments) -> {
                            handler.accept(new ProcessSignal(name, number));
                            return null;
                        });
                signalType.getMethod("handle", signalType, handlerType).invoke(null, signal, proxy);
            }
        } catch (ReflectiveOperationException unsupported) {
            throw new CliFailure(
                    CliFailure.LOCAL,
                    "This Java cannot handle signals, so the command was not started: " + unsupported);
        }
    }

    int exitCode() {
        return 128 + number;
    }
}
