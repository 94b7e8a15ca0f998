package io.trivet.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.trivet.core.Scheduler;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import io.vertx.junit5.VertxTestContext;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
final class VertxSchedulerTest {
    private final List<String> done = new ArrayList<>();

    private static <T> Future<T> onLoop(Vertx vertx, Function<VertxScheduler, Future<T>> task) {
        Promise<T> promise = Promise.promise();
        vertx.getOrCreateContext()
                .runOnContext(turn ->
                        task.apply(VertxScheduler.forCurrentEventLoop(vertx)).onComplete(promise));
        return promise.future();
    }

    @Test
    void endOfTurnTasksRunAfterTheCurrentHandler(Vertx vertx, VertxTestContext test) {
        onLoop(vertx, scheduler -> {
                    Promise<Void> end = Promise.promise();
                    scheduler.runAtEndOfTurn(() -> done.add("first"));
                    scheduler.runAtEndOfTurn(end::complete);
                    done.add("turn");
                    return end.future();
                })
                .onComplete(test.succeeding(nothing -> test.verify(() -> {
                    assertEquals(List.of("turn", "first"), done);
                    test.completeNow();
                })));
    }

    @Test
    void aTaskAddedAtTheEndOfATurnWaitsForTheNextTurn(Vertx vertx, VertxTestContext test) {
        onLoop(vertx, scheduler -> {
                    Promise<Void> end = Promise.promise();
                    scheduler.runAtEndOfTurn(() -> {
                        done.add("one");
                        scheduler.runAtEndOfTurn(() -> {
                            done.add("three");
                            end.complete();
                        });
                        Vertx.currentContext().runOnContext(turn -> done.add("two and a half"));
                    });
                    scheduler.runAtEndOfTurn(() -> done.add("two"));
                    Vertx.currentContext().runOnContext(turn -> done.add("between"));
                    return end.future();
                })
                .onComplete(test.succeeding(nothing -> test.verify(() -> {
                    assertEquals(List.of("one", "two", "between", "two and a half", "three"), done);
                    test.completeNow();
                })));
    }

    @Test
    void aTaskThatThrowsDoesNotStopTheOthers(Vertx vertx, VertxTestContext test) {
        onLoop(vertx, scheduler -> {
                    Promise<Void> end = Promise.promise();
                    Vertx.currentContext().exceptionHandler(failure -> done.add(failure.getMessage()));
                    scheduler.runAtEndOfTurn(() -> {
                        throw new IllegalStateException("broken");
                    });
                    scheduler.runAtEndOfTurn(end::complete);
                    return end.future();
                })
                .onComplete(test.succeeding(nothing -> test.verify(() -> {
                    assertEquals(List.of("broken"), done);
                    test.completeNow();
                })));
    }

    @Test
    void aCancelledTaskDoesNotRun(Vertx vertx, VertxTestContext test) {
        onLoop(vertx, scheduler -> {
                    Promise<Void> end = Promise.promise();
                    scheduler.schedule(0, () -> done.add("cancelled")).cancel();
                    scheduler.schedule(0, () -> done.add("run"));
                    scheduler.schedule(20, end::complete);
                    return end.future();
                })
                .onComplete(test.succeeding(nothing -> test.verify(() -> {
                    assertEquals(List.of("run"), done);
                    test.completeNow();
                })));
    }

    @Test
    void tasksWithTheSameDelayRunInOrder(Vertx vertx, VertxTestContext test) {
        onLoop(vertx, scheduler -> {
                    Promise<Void> end = Promise.promise();
                    scheduler.schedule(50, () -> done.add("one"));
                    scheduler.schedule(50, () -> done.add("cancelled")).cancel();
                    Scheduler.Cancellable[] third = new Scheduler.Cancellable[1];
                    scheduler.schedule(50, () -> {
                        done.add("two");
                        third[0].cancel();
                    });
                    third[0] = scheduler.schedule(50, () -> done.add("cancelled at the last moment"));
                    scheduler.schedule(60, end::complete);
                    return end.future();
                })
                .onComplete(test.succeeding(nothing -> test.verify(() -> {
                    assertEquals(List.of("one", "two"), done);
                    test.completeNow();
                })));
    }

    @Test
    void aTimerThatThrowsDoesNotStopThoseThatAreDueWithIt(Vertx vertx, VertxTestContext test) {
        onLoop(vertx, scheduler -> {
                    Promise<Void> end = Promise.promise();
                    Vertx.currentContext().exceptionHandler(failure -> done.add(failure.getMessage()));
                    scheduler.schedule(1_000, () -> done.add("cancelled")).cancel();
                    scheduler.schedule(20, () -> {
                        throw new IllegalStateException("broken");
                    });
                    scheduler.schedule(20, end::complete);
                    return end.future();
                })
                .onComplete(test.succeeding(nothing -> test.verify(() -> {
                    assertEquals(List.of("broken"), done);
                    test.completeNow();
                })));
    }

    @Test
    void noTimerFiresEarly(Vertx vertx, VertxTestContext test) {
        onLoop(vertx, scheduler -> {
                    List<Future<Long>> early = new ArrayList<>();
                    for (long millis : new long[] {1, 2, 3, 31, 32, 33, 63, 64, 65, 100, 333}) {
                        Promise<Long> missing = Promise.promise();
                        long due = System.nanoTime() / 1_000_000 + millis;
                        scheduler.schedule(millis, () -> missing.complete(due - System.nanoTime() / 1_000_000));
                        early.add(missing.future());
                    }
                    return Future.all(early).<List<Long>>map(all -> all.list());
                })
                .onComplete(test.succeeding(missing -> test.verify(() -> {
                    assertEquals(
                            List.of(),
                            missing.stream().filter(millis -> millis > 0).toList());
                    test.completeNow();
                })));
    }

    @Test
    void rejectsOtherThreads(Vertx vertx, VertxTestContext test) {
        assertThrows(IllegalStateException.class, () -> VertxScheduler.forCurrentEventLoop(vertx));
        onLoop(vertx, Future::succeededFuture)
                .onComplete(test.succeeding(scheduler -> test.verify(() -> {
                    Thread other = new Thread(() -> test.verify(() -> {
                        assertThrows(IllegalStateException.class, () -> scheduler.runAtEndOfTurn(() -> {}));
                        assertThrows(IllegalStateException.class, () -> scheduler.schedule(1, () -> {}));
                        test.completeNow();
                    }));
                    other.start();
                })));
    }

    @Test
    void reportsExceptionsFromListenersOfAPlainPromise(Vertx vertx, VertxTestContext test) {
        vertx.exceptionHandler(bug ->
                test.verify(() -> assertEquals("a bug", bug.getMessage())).completeNow());
        vertx.runOnContext(turn -> {
            VertxScheduler.forCurrentEventLoop(vertx);
            Promise<Void> promise = Promise.promise();
            promise.future().onSuccess(done -> {
                throw new IllegalStateException("a bug");
            });
            promise.complete();
        });
    }
}
