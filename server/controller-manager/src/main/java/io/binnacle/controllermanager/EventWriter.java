package io.binnacle.controllermanager;

import io.binnacle.apimachinery.cache.LruMap;
import io.binnacle.apimachinery.schema.Times;
import io.binnacle.controllermanager.EventRecorder.Occurrence;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ActionEvent;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.threads.OnDemandThreads;
import io.binnacle.threads.WorkPriority;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Writes queued Events one after the other, with the rules of client-go's `EventCorrelator`: a
/// repetition raises the count of the first Event, and an object with too many Events gets no more
/// for a while. While the queue is close to dropping Events, repetitions that wait together take
/// one write. [EventSeriesWriter] has the rules for the `events.k8s.io` API.
final class EventWriter {
  private static final Logger LOG = LoggerFactory.getLogger(EventWriter.class);
  private static final GroupVersionResource EVENTS = GroupVersionResource.core("events");

  /// The capacity of the queue. Further Events are dropped.
  private static final int MAX_PENDING = 1000;

  /// Further room that only warnings get, so that a flood of normal Events does not hide them.
  private static final int RESERVED_FOR_WARNINGS = 200;

  /// While fewer Events wait, each gets its own write, so that watchers see every message.
  static final int MIN_PENDING_TO_MERGE = MAX_PENDING / 2;

  /// How many waiting Events are searched for repetitions together.
  private static final int MAX_BATCH = 128;

  private static final int MAX_REMEMBERED = 4096;

  /// How many Events of each type a controller can record about an object at once.
  private static final int BURST = 25;

  /// The time after which a controller can record one more.
  private static final long REFILL_SECONDS = 300;

  /// Events about an object that differ only in their messages are combined if there are this many,
  /// each within [#SIMILAR_SECONDS] of the one before.
  private static final int MAX_SIMILAR = 10;

  private static final long SIMILAR_SECONDS = 600;

  private static final String COMBINED = "(combined from similar events): ";

  private final Clock clock;
  private final ReentrantLock lock = new ReentrantLock();
  private final OnDemandThreads thread;

  /// The Events that wait to be written. Guarded by the lock.
  private final Queue<PendingEvent> pending = new ArrayDeque<>();

  private final Map<Repetition, WrittenEvent> written = new LruMap<>(MAX_REMEMBERED);
  private final Map<SimilarEvents, SimilarCount> similar = new LruMap<>(MAX_REMEMBERED);
  private final Map<BudgetKey, Budget> budgets = new LruMap<>(MAX_REMEMBERED);

  private final EventNames names = new EventNames();
  private final EventSeriesWriter series;
  private final Set<String> refusedComponents;

  private volatile boolean isClosed;

  private sealed interface PendingEvent {
    String component();

    EventType type();

    String reason();
  }

  private record CoreEvent(
      ControllerClient client, String component, Occurrence occurrence, Instant time)
      implements PendingEvent {
    @Override
    public EventType type() {
      return occurrence.type();
    }

    @Override
    public String reason() {
      return occurrence.reason();
    }
  }

  private record SeriesEvent(ControllerClient client, ActionEvent event, Instant time)
      implements PendingEvent {
    @Override
    public String component() {
      return event.reportingController();
    }

    @Override
    public EventType type() {
      return event.type();
    }

    @Override
    public String reason() {
      return event.reason();
    }
  }

  /// The occurrences of one Event in a batch.
  ///
  /// @param message the newest message
  private record Repeats(
      Repetition repetition, CoreEvent first, Instant lastTime, String message, int count) {
    Repeats plus(Repeats later) {
      return new Repeats(repetition, first, later.lastTime, later.message, count + later.count);
    }
  }

  /// The object that Events are about, and the component that reports them.
  private record EventSubject(String component, String kind, ObjectKey key, String uid) {}

  /// Identifies Events that differ at most in their messages and field paths.
  private record SimilarEvents(EventSubject subject, EventType type, String reason) {}

  private record SimilarCount(int count, Instant last) {}

  /// Identifies Events that are repetitions of each other. For combined Events, the message is
  /// [#COMBINED].
  private record Repetition(SimilarEvents similar, String fieldPath, String message) {}

  private record WrittenEvent(String name, long count) {}

  private record BudgetKey(EventSubject subject, EventType type) {}

  /// How many more Events a controller can record about an object.
  private record Budget(double remaining, Instant last) {}

  /// @param server identifies this server in Events
  /// @param refusedComponents those whose missing permission has been logged; shared by all writers
  EventWriter(ServerTime time, String server, Set<String> refusedComponents) {
    this.refusedComponents = refusedComponents;
    this.series = new EventSeriesWriter(server, names);
    this.clock = time.clock();
    this.thread =
        new OnDemandThreads(
            "event-writer", 1, time::asWork, () -> WorkPriority.BACKGROUND.run(this::writeBatch));
  }

  /// Queues an Event; drops it if the queue is full.
  ///
  /// @param component the name of the component that the Event shows
  void add(ControllerClient client, String component, Occurrence occurrence) {
    enqueue(new CoreEvent(client, component, occurrence, clock.instant()));
  }

  /// Queues an Event of the `events.k8s.io` API; drops it if the queue is full.
  void add(ControllerClient client, ActionEvent event) {
    enqueue(new SeriesEvent(client, event, clock.instant()));
  }

  private void enqueue(PendingEvent event) {
    int capacity = MAX_PENDING + (event.type() == EventType.WARNING ? RESERVED_FOR_WARNINGS : 0);
    lock.lock();
    try {
      if (pending.size() >= capacity) {
        LOG.atDebug()
            .addKeyValue("component", event.component())
            .log("too many Events are queued; dropped one");
        return;
      }
      pending.add(event);
      if (pending.size() == 1) {
        thread.signal();
      }
    } finally {
      lock.unlock();
    }
  }

  private List<PendingEvent> takeBatch() {
    lock.lock();
    try {
      int size = pending.size() < MIN_PENDING_TO_MERGE ? 1 : MAX_BATCH;
      List<PendingEvent> batch = new ArrayList<>(size);
      while (batch.size() < size && !pending.isEmpty()) {
        batch.add(pending.remove());
      }
      if (!pending.isEmpty()) {
        thread.signal();
      }
      return batch;
    } finally {
      lock.unlock();
    }
  }

  /// Writes each Event of a batch at the position of its first occurrence.
  private void writeBatch() {
    List<PendingEvent> batch = takeBatch();
    Map<Repetition, Repeats> repeats = new HashMap<>();
    for (PendingEvent event : batch) {
      if (event instanceof CoreEvent core) {
        correlate(core, repeats);
      }
    }
    IdentityHashMap<PendingEvent, Repeats> byFirst = new IdentityHashMap<>();
    repeats.values().forEach(each -> byFirst.put(each.first(), each));
    for (int i = 0; i < batch.size() && !isClosed; i++) {
      PendingEvent next = batch.get(i);
      Repeats occurrences = byFirst.get(next);
      try {
        if (next instanceof SeriesEvent(ControllerClient client, ActionEvent event, Instant time)) {
          series.write(client, event, time);
        } else if (occurrences != null) {
          write(occurrences);
        }
      } catch (SpiException | RuntimeException e) {
        LOG.atLevel(isFirstRefusal(next.component(), e) ? Level.WARN : Level.DEBUG)
            .addKeyValue("component", next.component())
            .addKeyValue("reason", next.reason())
            .addKeyValue("cause", e.toString())
            .log(
                "cannot write an Event; dropped it. If this repeats, check the controller's"
                    + " permissions for Events, and admission webhooks that match them");
      }
    }
  }

  /// A missing permission loses every Event of a component, unlike a namespace that is being
  /// deleted.
  private boolean isFirstRefusal(String component, Exception failure) {
    return failure instanceof ControllerClient.ApiFailure refusal
        && refusal.status().code() == 403
        && refusal.status().details().stream().allMatch(details -> details.causes().isEmpty())
        && refusedComponents.add(component);
  }

  /// Begins no further write, and interrupts the one in progress.
  void close() {
    isClosed = true;
    thread.close();
    thread.interrupt();
  }

  void awaitEnd(Duration timeout) throws InterruptedException {
    thread.awaitEnd(timeout);
  }

  /// Adds an occurrence to those of its batch, unless its object has had too many Events.
  private void correlate(CoreEvent event, Map<Repetition, Repeats> batch) {
    ObjectValue regarding = event.occurrence().regarding();
    EventSubject subject =
        new EventSubject(
            event.component(),
            regarding.text("kind").orElse(""),
            new ObjectKey(Metadata.text(regarding, "namespace"), Metadata.text(regarding, "name")),
            Metadata.text(regarding, "uid"));
    if (!takeFromBudget(new BudgetKey(subject, event.occurrence().type()), event.time())) {
      return;
    }
    SimilarEvents group =
        new SimilarEvents(subject, event.occurrence().type(), event.occurrence().reason());
    String message = event.occurrence().message();
    Repetition repetition = new Repetition(group, event.occurrence().fieldPath(), message);
    boolean isKnown = written.containsKey(repetition) || batch.containsKey(repetition);
    if (!isKnown && mustCombine(group, event.time())) {
      message = COMBINED + message;
      repetition = new Repetition(group, "", COMBINED);
    }
    batch.merge(
        repetition, new Repeats(repetition, event, event.time(), message, 1), Repeats::plus);
  }

  private void write(Repeats repeats) throws SpiException {
    Repetition repetition = repeats.repetition();
    EventSubject subject = repetition.similar().subject();
    WrittenEvent before = written.get(repetition);
    if (before != null && raiseCount(repeats, before, subject)) {
      written.put(repetition, new WrittenEvent(before.name(), before.count() + repeats.count()));
      return;
    }
    ObjectValue created =
        repeats.first().client().create(EVENTS, eventNamespace(subject), eventOf(repeats, subject));
    written.put(repetition, new WrittenEvent(Metadata.text(created, "name"), repeats.count()));
  }

  /// Events about cluster-scoped objects are in the namespace `default`.
  private static String eventNamespace(EventSubject subject) {
    return subject.key().namespace().isEmpty() ? "default" : subject.key().namespace();
  }

  /// Takes one Event from the budget of a subject and a type.
  ///
  /// @return false when none is left
  private boolean takeFromBudget(BudgetKey key, Instant now) {
    Budget before = budgets.getOrDefault(key, new Budget(BURST, now));
    double refilled =
        (double) ChronoUnit.MILLIS.between(before.last(), now) / 1000 / REFILL_SECONDS;
    double remaining = Math.min(BURST, before.remaining() + refilled);
    boolean isPossible = remaining >= 1;
    budgets.put(key, new Budget(isPossible ? remaining - 1 : remaining, now));
    return isPossible;
  }

  /// Counts a new message, and returns whether it must be combined with others into one Event.
  private boolean mustCombine(SimilarEvents group, Instant now) {
    Optional<SimilarCount> before =
        Optional.ofNullable(similar.get(group))
            .filter(recent -> ChronoUnit.SECONDS.between(recent.last(), now) <= SIMILAR_SECONDS);
    int count = before.map(SimilarCount::count).orElse(0) + 1;
    similar.put(group, new SimilarCount(count, now));
    return count >= MAX_SIMILAR;
  }

  /// Raises the count of an Event, and gives it the newest message.
  ///
  /// @return false when it no longer exists
  private static boolean raiseCount(Repeats repeats, WrittenEvent before, EventSubject subject)
      throws SpiException {
    ObjectValue change =
        ObjectValue.builder()
            .put("message", repeats.message())
            .put("count", before.count() + repeats.count())
            .put("lastTimestamp", Times.time(repeats.lastTime()))
            .build();
    ObjectKey key = new ObjectKey(eventNamespace(subject), before.name());
    return EventSeriesWriter.patch(repeats.first().client(), EVENTS, key, change);
  }

  private ObjectValue eventOf(Repeats repeats, EventSubject subject) {
    CoreEvent event = repeats.first();
    Occurrence occurrence = event.occurrence();
    ObjectValue reference = EventSeriesWriter.reference(occurrence.regarding());
    if (!occurrence.fieldPath().isEmpty()) {
      reference = reference.with("fieldPath", Value.of(occurrence.fieldPath()));
    }
    return ObjectValue.builder()
        .put("kind", "Event")
        .put("apiVersion", "v1")
        .put(
            "metadata",
            ObjectValue.builder()
                .put("name", names.next(subject.key().name(), event.time()))
                .put("namespace", eventNamespace(subject))
                .build())
        .put("involvedObject", reference)
        .put("reason", occurrence.reason())
        .put("message", repeats.message())
        .put("source", ObjectValue.of("component", Value.of(event.component())))
        .put("firstTimestamp", Times.time(event.time()))
        .put("lastTimestamp", Times.time(repeats.lastTime()))
        .put("count", repeats.count())
        .put("type", occurrence.type().text())
        .put("reportingComponent", event.component())
        .put("reportingInstance", "")
        .build();
  }
}
