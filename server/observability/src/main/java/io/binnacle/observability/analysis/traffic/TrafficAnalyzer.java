package io.binnacle.observability.analysis.traffic;

import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.observability.analysis.traffic.UnusedPermissions.Action;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Entry;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Runs all detectors on the traffic of one server. Its memory is bounded. Thread-safe: its lock
/// guards the detectors.
public final class TrafficAnalyzer implements AutoCloseable {
  private final ObjectReader objects;
  private final Supplier<ResourceCatalog> catalog;
  private final LongSupplier nanoTime;
  private final Consumer<TrafficAnalyzer> onClose;
  private final ObservedClients clients;
  private final EditSampler edits = new EditSampler();
  private final Suspects suspects = new Suspects();
  private final UnusedPermissions permissions = new UnusedPermissions();
  private final LoopDetector loops;
  private final LoopDetector throttledLoops;
  private final FightDetector fights;
  private final StormDetector storms;
  private final DenialDetector denials;
  private final DeprecationDetector deprecations;
  private final FinalizerDetector finalizers;
  private final AtomicReference<Optional<Findings>> result =
      new AtomicReference<>(Optional.empty());

  TrafficAnalyzer(
      Optional<String> operator,
      ObjectReader objects,
      Supplier<ResourceCatalog> catalog,
      LongSupplier nanoTime,
      Consumer<TrafficAnalyzer> onClose) {
    this.objects = objects;
    this.catalog = catalog;
    this.nanoTime = nanoTime;
    this.onClose = onClose;
    this.clients = new ObservedClients(operator);
    this.loops = new LoopDetector(LoopThresholds.FAST, clients, suspects, catalog);
    this.throttledLoops = new LoopDetector(LoopThresholds.THROTTLED, clients, suspects, catalog);
    this.fights = new FightDetector(clients);
    this.storms = new StormDetector(clients, suspects, catalog);
    this.denials = new DenialDetector(clients);
    this.deprecations = new DeprecationDetector(clients);
    this.finalizers = new FinalizerDetector(clients, nanoTime.getAsLong());
  }

  synchronized void responded(ObservedRequest request, Response response) {
    ObservedClient client = clients.of(request);
    long now = nanoTime.getAsLong();
    clients.noteRequest(client, request, now);
    if (!clients.isReported(client)) {
      return;
    }
    if (DenialDetector.isDenied(request, response)) {
      denials.denied(client, request);
      return;
    }
    denials.allowed(client, request);
    if (client.isServiceAccount()) {
      permissions.allowed(request, clients.hasController(client));
    }
    deprecations.requested(client, request.address(), catalog.get());
    storms.responded(client, request, response, now);
  }

  /// @return to be called once, when the watch has ended
  synchronized Runnable watchStarted(ObservedRequest request) {
    LongConsumer end = clients.of(request).startWatch(request.resource());
    return () -> watchEnded(end);
  }

  /// The operator may be stopping.
  private synchronized void watchEnded(LongConsumer end) {
    long now = nanoTime.getAsLong();
    end.accept(now);
    suspects.interrupt(now);
  }

  synchronized void committed(
      ObservedRequest request, Change change, CommitResult.Committed commit) {
    Write write =
        new Write(
            request,
            clients.of(request),
            change.key(),
            change instanceof Change.Put put ? Optional.of(put.value()) : Optional.empty(),
            commit.previous().getFirst().map(Entry::modRevision).orElse(0L),
            commit.revision(),
            nanoTime.getAsLong());
    denials.written(write);
    if (!clients.isVisible(write) || write.isPeriodic()) {
      return;
    }
    if (request.isDeletion() && !request.isBuiltIn()) {
      suspects.interrupt(write.time());
    }
    clients.noteWrite(write);
    Optional<ChangedFields> edit =
        edits.sample(
            write,
            loops.wantsEdit(write) || throttledLoops.wantsEdit(write) || fights.wantsEdit(write));
    loops.written(write, edit);
    throttledLoops.written(write, edit);
    fights.written(write, edit);
    storms.written(write);

    finalizers.written(write);
  }

  synchronized void disturbed() {
    loops.noteCause();
    throttledLoops.noteCause();
    storms.noteCause();
    finalizers.noteDisturbance(nanoTime.getAsLong());
  }

  /// Returns the findings so far, without unused permissions, which only a whole run reveals.
  public synchronized Findings findings() {
    long now = nanoTime.getAsLong();
    Findings findings = new Findings();
    fights.report(findings);
    suspects.report(findings, now);
    denials.report(findings);
    finalizers.report(findings, now);
    deprecations.report(findings);
    return findings;
  }

  /// Stops the analyzer, and returns all findings; the same on each call.
  public Findings finish() {
    onClose.accept(this);
    return result.updateAndGet(known -> known.or(() -> Optional.of(allFindings()))).orElseThrow();
  }

  /// Reads the roles without the lock, which a watch may need in order to end.
  private Findings allFindings() {
    Findings findings = findings();
    try {
      for (Map.Entry<String, Set<Action>> used : usedPermissions().entrySet()) {
        UnusedPermissions.find(used.getKey(), used.getValue(), objects)
            .ifPresent(unused -> findings.addUnused(used.getKey(), unused));
      }
    } catch (SpiException unavailable) {
      // The RBAC API is disabled, or the server has failed. Only a note is lost.
    }
    return findings;
  }

  private synchronized Map<String, Set<Action>> usedPermissions() {
    return permissions.usedByOperators();
  }

  @Override
  public void close() {
    finish();
  }
}
