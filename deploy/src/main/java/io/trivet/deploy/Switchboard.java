package io.trivet.deploy;

import io.trivet.deploy.faults.FaultServer;
import java.io.IOException;
import java.nio.file.Path;

/** The program behind the buttons of the console; deploy/local starts and ends it with the cluster. */
public final class Switchboard {
    private Switchboard() {}

    public static void main(String[] arguments) throws IOException {
        new FaultServer(FaultServer.Settings.read(Path.of(arguments[0]))).start();
    }
}
