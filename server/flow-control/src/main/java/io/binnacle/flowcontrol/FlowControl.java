package io.binnacle.flowcontrol;

import io.binnacle.kernel.exchange.Header;
import io.binnacle.kernel.metrics.InflightRequests;
import io.binnacle.kernel.request.RequestLimiter;
import io.binnacle.kernel.trace.RequestTrace;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.AccessRequest.ResourceAccess;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/// API priority and fairness. Thread-safe; requests of different priority levels share no lock.
public final class FlowControl implements RequestLimiter {
  private static final String SCHEMA_HEADER = "X-Kubernetes-Pf-Flowschema-Uid";
  private static final String LEVEL_HEADER = "X-Kubernetes-Pf-Prioritylevel-Uid";

  private final LongSupplier nanoTime;
  private final PriorityLevels levels;
  private final WatchCounts watches = new WatchCounts();
  private final WorkEstimator estimator;
  private final FlowControlMetrics metrics;
  private volatile FlowClassifier classifier;

  /// Creates a flow control with the levels and schemas that exist without objects.
  ///
  /// @param seats the seats of the server
  public FlowControl(
      int seats,
      CollectionSizes sizes,
      LongSupplier nanoTime,
      DelayedExecutor delayedExecutor,
      FlowControlMetrics metrics) {
    this.nanoTime = nanoTime;
    this.levels = new PriorityLevels(seats, nanoTime, delayedExecutor, metrics);
    this.estimator = new WorkEstimator(sizes, watches);
    this.metrics = metrics;
    this.classifier = new FlowClassifier(List.of(), FlowSchema.DEFAULT_CATCH_ALL);
    configure(List.of(), List.of());
    metrics.registerLevels(levels);
  }

  /// Puts all PriorityLevelConfigurations and FlowSchemas into force. Schemas whose level does not
  /// exist have no effect.
  public synchronized void configure(
      List<ObjectValue> levelObjects, List<ObjectValue> schemaObjects) {
    List<PriorityLevelSpec> allSpecs = new ArrayList<>();
    for (ObjectValue level : levelObjects) {
      PriorityLevelSpec.of(level).ifPresent(allSpecs::add);
    }
    List<FlowSchema> schemas =
        schemaObjects.stream().map(FlowSchema::of).sorted(FlowSchema.ORDER).toList();
    addMissing(allSpecs, PriorityLevelSpec.DEFAULT_EXEMPT);
    addMissing(allSpecs, PriorityLevelSpec.DEFAULT_CATCH_ALL);
    levels.configure(allSpecs);
    List<FlowSchema> usable = new ArrayList<>();
    Optional<FlowSchema> catchAll = Optional.empty();
    boolean hasExempt = false;
    for (FlowSchema schema : schemas) {
      if (allSpecs.stream().anyMatch(level -> level.name().equals(schema.level()))) {
        usable.add(schema);
        hasExempt |= schema.name().equals(PriorityLevelSpec.EXEMPT);
        if (schema.name().equals(PriorityLevelSpec.CATCH_ALL)) {
          catchAll = Optional.of(schema);
        }
      }
    }
    if (!hasExempt) {
      usable.addFirst(FlowSchema.DEFAULT_EXEMPT);
    }
    classifier = new FlowClassifier(usable, catchAll.orElse(FlowSchema.DEFAULT_CATCH_ALL));
  }

  private static void addMissing(List<PriorityLevelSpec> specs, PriorityLevelSpec required) {
    if (specs.stream().noneMatch(spec -> spec.name().equals(required.name()))) {
      specs.add(required);
    }
  }

  /// Lends seats that levels do not use to those that need more. To be called every ten seconds.
  synchronized void adjust() {
    levels.adjust();
  }

  /// The priority levels, in order of their names.
  Collection<PriorityLevel> levels() {
    return levels.all();
  }

  @Override
  public Entrance enter(Arrival arrival) {
    AccessRequest access = arrival.access();
    FlowSchema schema = classifier.classify(access);
    // A level exists as long as a schema leads to it, except for a moment after its deletion.
    PriorityLevel level =
        levels
            .find(schema.level())
            .or(() -> levels.find(PriorityLevelSpec.CATCH_ALL))
            .orElseThrow();
    List<Header> headers =
        List.of(
            new Header(LEVEL_HEADER, level.spec().uid()), new Header(SCHEMA_HEADER, schema.uid()));
    FlowMeter meter = metrics.meter(level.spec().name(), schema.name());
    WorkEstimate work = estimator.estimate(access, arrival.query(), level.widestRequest(), meter);
    meter.estimated(work.maxSeats());
    Optional<SeatRequest> request =
        level.seats().begin(flow(schema, level, access, meter), access, work, arrival.fromServer());
    if (request.isEmpty() || !waitForSeats(request.get(), level, arrival)) {
      long second = TimeUnit.NANOSECONDS.toSeconds(nanoTime.getAsLong());
      return new Refused(level.retryDelay().refuse(second), headers);
    }
    return new Admitted(new TakenSeat(level, request.get()), headers);
  }

  private static Flow flow(
      FlowSchema schema, PriorityLevel level, AccessRequest access, FlowMeter meter) {
    if (level.spec().queuing().isEmpty()) {
      return new Flow(schema, "", 0, meter);
    }
    String name = schema.flows().of(access);
    return new Flow(schema, name, ShuffleSharding.hash(schema.name(), name), meter);
  }

  private boolean waitForSeats(SeatRequest request, PriorityLevel level, Arrival arrival) {
    boolean hasSeats =
        request.state() == SeatRequest.State.HANDLED
            || waitInQueue(request, arrival)
            || !level.seats().giveUp(request);
    if (!level.spec().exempt()) {
      long waited = request.waitEnd - request.arrival;
      request.flow.meter().waited(waited, hasSeats);
      RequestTrace.current().addQueued(Duration.ofNanos(waited));
    }
    return hasSeats;
  }

  private boolean waitInQueue(SeatRequest request, Arrival arrival) {
    long longest = arrival.fromServer() ? Long.MAX_VALUE : arrival.longestWait().toNanos();
    InflightRequests waiting = metrics.waiting(arrival.isRead() || request.isWatch());
    waiting.enter();
    try {
      return request.await(longest, arrival.isAbandoned());
    } finally {
      waiting.leave();
    }
  }

  /// The seats of a request that is being handled.
  private final class TakenSeat implements Seat {
    private final PriorityLevel level;
    private final SeatRequest request;
    private final Runnable watchEnd;
    private final AtomicBoolean freed = new AtomicBoolean();
    private final AtomicBoolean ended = new AtomicBoolean();

    TakenSeat(PriorityLevel level, SeatRequest request) {
      this.level = level;
      this.request = request;
      this.watchEnd =
          request.isWatch() && request.access instanceof ResourceAccess watch
              ? watches.add(watch)
              : () -> {};
    }

    @Override
    public void watchBegun() {
      if (!freed.getAndSet(true)) {
        level.seats().end(request);
      }
    }

    @Override
    public void close() {
      watchBegun();
      if (!ended.getAndSet(true)) {
        watchEnd.run();
      }
    }
  }
}
