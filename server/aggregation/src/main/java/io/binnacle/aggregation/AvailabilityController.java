package io.binnacle.aggregation;

import io.binnacle.controllermanager.ServerController;
import io.binnacle.controllermanager.time.TaskScope;
import io.binnacle.kernel.time.ShutdownLogging;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sets the condition `Available` of APIServices whose API another server serves. Only the leader
/// does this, since servers that reach different endpoints would keep overwriting each other's
/// results.
final class AvailabilityController implements ServerController {
  private static final Logger LOG = LoggerFactory.getLogger(AvailabilityController.class);

  /// How often to send a request to a server while nothing changes.
  private static final Duration PROBE_INTERVAL = Duration.ofSeconds(30);

  private final ApiServiceInformer apiServices;
  private final AvailabilityCheck check;
  private final DiscoveryProbe probe;
  private final TaskScope.TaskStarter starter;
  private final ControllerClient client;
  private final BooleanSupplier isLeader;
  private final AggregationMetrics metrics;
  private final Clock clock;
  private final Map<ObjectKey, Checks> checks = new ConcurrentHashMap<>();

  /// @param starter starts the requests of probes, which may outlast a reconciliation
  AvailabilityController(
      ApiServiceInformer apiServices,
      DiscoveryProbe probe,
      TaskScope.TaskStarter starter,
      ControllerClient client,
      BooleanSupplier isLeader,
      AggregationMetrics metrics,
      Clock clock) {
    this.apiServices = apiServices;
    this.check = new AvailabilityCheck(client);
    this.probe = probe;
    this.starter = starter;
    this.client = client;
    this.isLeader = isLeader;
    this.metrics = metrics;
    this.clock = clock;
  }

  @Override
  public void subscribe(ReconcileQueue queue) {
    apiServices.enqueueRemoteChanges(queue);
  }

  @Override
  public Duration resync(ReconcileQueue queue) {
    apiServices.enqueueRemote(queue);
    return RESYNC_INTERVAL;
  }

  @Override
  public Outcome reconcile(ObjectKey key) throws InterruptedException {
    Optional<RemoteApiService> apiService = apiServices.findRemote(key.name());
    if (apiService.isPresent() && isLeader.getAsBoolean()) {
      checks.computeIfAbsent(key, _ -> new Checks()).run(apiService.get());
    } else {
      checks.remove(key);
    }
    return Outcome.DONE;
  }

  /// The checks of one server.
  private final class Checks {
    private Optional<PastCheck> last = Optional.empty();
    private int failures;

    /// A check in the past.
    ///
    /// @param next when to send the next request to the server, even if nothing has changed
    private record PastCheck(
        RemoteApiService apiService, AvailabilityCheck.Outcome outcome, Deadline next) {
      boolean isCurrent(RemoteApiService current, AvailabilityCheck.Outcome newOutcome) {
        return apiService.hasSpecOf(current) && outcome.equals(newOutcome) && !next.passed();
      }
    }

    void run(RemoteApiService apiService) throws InterruptedException {
      AvailabilityCheck.Outcome outcome = check.check(apiService.service());
      if (last.filter(known -> known.isCurrent(apiService, outcome)).isPresent()) {
        return;
      }
      AvailableCondition condition =
          outcome.problem().isPresent() ? outcome.problem().get() : askServer(apiService);
      failures = condition.isTrue() || outcome.problem().isPresent() ? 0 : failures + 1;
      boolean isWritten = report(apiService.name(), condition);
      last =
          isWritten
              ? Optional.of(new PastCheck(apiService, outcome, Deadline.after(nextPause())))
              : Optional.empty();
    }

    private AvailableCondition askServer(RemoteApiService apiService) throws InterruptedException {
      return probe
          .probe(apiService, starter)
          .map(reason -> AvailableCondition.unavailable("FailedDiscoveryCheck", reason))
          .orElse(AvailableCondition.PASSED);
    }

    /// Returns the time until the next request. It is short after a failure, and doubles with each
    /// further one.
    private Duration nextPause() {
      return failures == 0 || failures > 5
          ? PROBE_INTERVAL
          : Duration.ofSeconds(1L << (failures - 1));
    }
  }

  /// Writes the condition unless the APIService has it.
  ///
  /// @return whether the APIService has it now
  private boolean report(String name, AvailableCondition condition) {
    ObjectValue apiService = apiServices.all().get(name);
    if (apiService == null) {
      return true;
    }
    Optional<AvailableCondition> before = AvailableCondition.of(apiService);
    if (before.equals(Optional.of(condition))) {
      return true;
    }
    try {
      client.update(
          ApiServiceInformer.RESOURCE, "status", condition.setOn(apiService, clock.instant()));
    } catch (SpiException e) {
      if (e.kind() != ErrorKind.CONFLICT) {
        LOG.atLevel(ShutdownLogging.failureLevel())
            .addKeyValue("apiservice", name)
            .addKeyValue("cause", e.getMessage())
            .log("cannot set the condition of an APIService; retrying");
      }
      return false;
    }
    if (before.filter(AvailableCondition::isTrue).isPresent() && !condition.isTrue()) {
      metrics.countUnavailable(name, condition.reason());
    }
    LOG.atInfo()
        .addKeyValue("apiservice", name)
        .addKeyValue("available", condition.status())
        .addKeyValue("reason", condition.reason())
        .addKeyValue("message", condition.message())
        .log("the availability of an APIService changed");
    return true;
  }
}
