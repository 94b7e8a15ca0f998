package io.trivet.benchmark.plan;

import java.util.List;
import java.util.stream.Stream;

/** How much is measured, unless single options say something else. */
public enum Preset {
    QUICK(List.of(Sweep.of(DataSet.DEFAULT, List.of(16, 64)))),
    /** All that the targets ask for. */
    DEFAULT(List.of(
            Sweep.of(DataSet.DEFAULT, List.of(1, 64, 256)),
            new Sweep(DataSet.LARGE_VALUES, List.of(Workload.PUT, Workload.GET), List.of(64), Sweep.STORES),
            new Sweep(
                    DataSet.MANY_KEYS,
                    List.of(Workload.PUT, Workload.GET),
                    List.of(64, 256),
                    List.of(Subject.TRIVET)))),
    /** But for 10 kB under each of a million keys: that is 10 GB, of which every store makes three. */
    FULL(Stream.of(DataSet.DEFAULT, DataSet.LARGE_VALUES, DataSet.MANY_KEYS)
            .map(data -> Sweep.of(data, Sweep.CONNECTIONS))
            .toList());

    private final List<Sweep> sweeps;

    Preset(List<Sweep> sweeps) {
        this.sweeps = sweeps;
    }

    List<Sweep> sweeps() {
        return sweeps;
    }
}
