package io.trivet.bus;

import io.trivet.bus.Response.Ordered.Fate;
import io.trivet.bus.wire.MessageSamples;
import io.trivet.core.data.Stamp;
import io.trivet.core.planning.AdminCommand;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.core.watch.Change;
import io.trivet.core.watch.ChangeBatch;
import io.trivet.core.watch.ChangePoll;
import io.trivet.core.watch.WatchPosition;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Questions, responses and parcels, drawn at random. */
final class ParcelSamples extends MessageSamples {
    ParcelSamples(long seed) {
        super(seed);
    }

    List<Supplier<? extends Question>> questions() {
        return List.of(
                () -> new Question.OfMember(oneOf(requests())),
                () -> new Question.Operate(perform()),
                Question.NewestMap::new,
                () -> new Question.Testify(uuid()),
                () -> new Question.GivenUp(uuid(), some(3, this::uuid)),
                () -> new Question.Lead(partition()),
                () -> new Question.Yield(partition(), natural()),
                () -> new Question.Listing(some(5, this::partition), bytes(), bytes(), natural(), random.nextBoolean()),
                () -> new Question.Stored(partition(), bytes()),
                () -> new Question.StoredPage(bytes(), natural(), random.nextBoolean()),
                () -> new Question.Watch(poll()),
                Question.Ping::new,
                () -> new Question.CarryOut(order()));
    }

    List<Supplier<? extends Response>> responses() {
        return List.of(
                () -> new Response.OfMember(oneOf(answers())),
                () -> new Response.Operated(performed()),
                () -> new Response.Map(perhaps(this::map)),
                () -> new Response.Testimony(perhaps(this::life)),
                Response.Ok::new,
                () -> new Response.Listed(some(4, this::item), random.nextBoolean(), some(4, this::partition)),
                () -> new Response.Found(perhaps(this::row)),
                () -> new Response.Ordered(oneOf(fates()), natural(), text()),
                () -> new Response.Watched(changes()),
                () -> new Response.Failed(text()));
    }

    private ChangePoll poll() {
        return new ChangePoll(
                some(4, () -> new ChangePoll.PartitionPosition(partition(), position())),
                random.nextBoolean(),
                natural());
    }

    private ChangeBatch changes() {
        return new ChangeBatch(some(3, this::part), some(4, this::partition));
    }

    private ChangeBatch.PartitionChanges part() {
        return new ChangeBatch.PartitionChanges(
                partition(), position(), position(), random.nextBoolean(), some(3, this::change));
    }

    private WatchPosition position() {
        Stamp stamp = stamp();
        return new WatchPosition(stamp.ballot(), stamp.step());
    }

    private Change change() {
        Change.Kind kind = Change.Kind.values()[random.nextInt(3)];
        Change.Metadata facts = new Change.Metadata(stamp(), number(), number(), number(), text(), natural());
        return new Change(bytes(), stamp(), kind, facts, perhaps(this::bytes));
    }

    private AdminCommand order() {
        return oneOf(List.of(
                () -> new AdminCommand.Drain(worker()),
                () -> new AdminCommand.Undrain(worker()),
                () -> new AdminCommand.Remove(worker()),
                AdminCommand.Rebalance::new,
                () -> new AdminCommand.Recover(WorkerSet.of(worker(), worker()))));
    }

    private int worker() {
        return natural() & WorkerSet.MAX_NUMBER;
    }

    private static List<Supplier<? extends Fate>> fates() {
        return Stream.of(Fate.values())
                .<Supplier<? extends Fate>>map(fate -> () -> fate)
                .toList();
    }

    private Response.Item item() {
        return new Response.Item(
                bytes(), stamp(), number(), number(), number(), text(), natural(), perhaps(this::bytes));
    }

    ClusterMap map() {
        WorkerInfo worker =
                new WorkerInfo(3, uuid(), text(), natural(), natural(), WorkerInfo.State.ACTIVE, text(), text());
        PartitionConfig config = PartitionConfig.of(natural() >>> 12, WorkerSet.of(3));
        return ClusterMap.initial(uuid(), 3, List.of(worker), List.of(new ClusterMap.Assignment(config, 3)), config);
    }

    Parcel.Item parcelItem() {
        long correlation = number();
        if (random.nextBoolean()) {
            return new Parcel.Answered(correlation, oneOf(responses()));
        }
        Question question = oneOf(questions());
        return new Parcel.Asked(correlation, question.expires() ? natural() : 0, question);
    }

    Parcel parcel(int mostItems) {
        Sender from = new Sender(text(), new Standing(perhaps(this::life), number()));
        return new Parcel(from, number(), some(mostItems, this::parcelItem));
    }

    /** One of every kind of everything. */
    Stream<Parcel> each() {
        Stream<Parcel.Item> asked = Stream.concat(
                        questions().stream().map(Supplier::get),
                        requests().stream().map(request -> new Question.OfMember(request.get())))
                .map(question -> new Parcel.Asked(1, 0, question));
        Stream<Parcel.Item> answered = Stream.concat(
                        responses().stream().map(Supplier::get),
                        answers().stream().map(answer -> new Response.OfMember(answer.get())))
                .map(response -> new Parcel.Answered(1, response));
        return Stream.concat(asked, answered).map(item -> new Parcel(parcel(0).from(), 1, List.of(item)));
    }
}
