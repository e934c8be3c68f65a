package io.binnacle.kinds.localprocess;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.core.v1.Pod;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/// The local processes and webhook redirects of one server. They are only in memory, so no API
/// object can create one, and none outlives the server. Thread-safe.
public final class LocalProcesses {
  /// How long a process counts as running after its last report, in real time.
  public static final Duration LEASE = Duration.ofSeconds(10);

  /// Ended processes keep their logs until their place is needed.
  static final int MAX_PROCESSES = 32;

  private final LongSupplier nanoTime;

  /// Oldest first. Changed only under this object's lock, and read for every simulated pod.
  private final List<Entry> entries = new CopyOnWriteArrayList<>();

  private final Map<ObjectKey, LocalPort> redirects = new ConcurrentHashMap<>();
  private volatile Consumer<WorkloadRef> listener = _ -> {};

  /// @param reported the time of the last report
  private record Entry(LocalProcess process, ProcessLog log, long reported) {}

  public LocalProcesses(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /// Replaces the listener, which gets the workload of each process whose state has changed.
  public void onChange(Consumer<WorkloadRef> changed) {
    listener = changed;
  }

  /// Records the state and the new output of a process, and renews its lease.
  ///
  /// @throws ApiException if another process replaces the container, or there are too many
  public synchronized void report(LocalProcess process, List<ProcessLog.Line> output) {
    if (process.isRunning()) {
      requireSoleProcess(process);
    }
    Optional<Entry> before = entry(process.containerId());
    Entry after =
        new Entry(process, before.map(Entry::log).orElseGet(ProcessLog::new), nanoTime.getAsLong());
    output.forEach(after.log()::append);
    if (before.isPresent()) {
      entries.set(entries.indexOf(before.get()), after);
    } else {
      makeRoom();
      entries.add(after);
    }
    if (!before.map(Entry::process).equals(Optional.of(process))) {
      listener.accept(process.spec().workload());
    }
  }

  private void requireSoleProcess(LocalProcess process) {
    ProcessSpec spec = process.spec();
    if (running()
        .filter(other -> !other.id().equals(process.id()))
        .map(LocalProcess::spec)
        .anyMatch(
            other ->
                other.workload().equals(spec.workload())
                    && other.container().equals(spec.container()))) {
      throw ApiErrors.withEmptyDetails(
          409,
          "Conflict",
          "another \"binnacle run\" replaces this container of " + spec.workload());
    }
  }

  private void makeRoom() {
    if (entries.size() == MAX_PROCESSES) {
      entries.remove(
          entries.stream()
              .filter(entry -> !entry.process().isRunning())
              .min(Comparator.comparingLong(Entry::reported))
              .orElseThrow(
                  () ->
                      ApiErrors.badRequest(
                          "a cluster can have "
                              + MAX_PROCESSES
                              + " local processes; stop another \"binnacle run\"")));
    }
  }

  /// Ends the processes whose lease has run out. A later report starts them again.
  public synchronized void expire() {
    for (Entry entry : entries) {
      LocalProcess process = entry.process();
      if (process.isRunning() && nanoTime.getAsLong() - entry.reported() > LEASE.toNanos()) {
        report(
            new LocalProcess(
                process.id(), process.spec(), /* ready= */ false, Optional.of(LocalProcess.KILLED)),
            List.of());
      }
    }
  }

  /// Returns the running processes, oldest first.
  public Stream<LocalProcess> running() {
    return entries.stream().map(Entry::process).filter(LocalProcess::isRunning);
  }

  /// Returns the running process that is to replace a container.
  public Optional<LocalProcess> replacing(Pod pod, String container) {
    return entries.isEmpty()
        ? Optional.empty()
        : running().filter(process -> process.replaces(pod, container)).findFirst();
  }

  /// Whether a pod is to start without the Secret of a volume.
  public boolean suppliesVolume(Pod pod, String volume) {
    return running()
        .map(LocalProcess::spec)
        .anyMatch(
            spec -> spec.suppliedVolumes().contains(volume) && spec.containerIn(pod).isPresent());
  }

  /// Returns where a connection to a port of a pod leads.
  public Optional<LocalPort> port(Pod pod, int port) {
    return running()
        .filter(process -> process.runsIn(pod))
        .flatMap(process -> process.spec().port(port).stream())
        .findFirst();
  }

  public boolean runIn(Pod pod) {
    return running().anyMatch(process -> process.runsIn(pod));
  }

  /// Returns the cause and the remedy for a port of a hollow pod that leads nowhere.
  public String whyUnreachable(Pod pod, int port) {
    return runIn(pod)
        ? "port %s of pod %s/%s is not mapped to its local process; add --port %s to \"binnacle run\""
            .formatted(port, pod.namespace(), pod.name(), port)
        : whySimulated(pod);
  }

  public static String whySimulated(Pod pod) {
    return "pod %s/%s is simulated by a hollow node and runs no program; run its program locally with \"%s\""
        .formatted(pod.namespace(), pod.name(), WorkloadRef.of(pod).runCommand());
  }

  /// Returns how a process has ended. One that the server has forgotten counts as killed.
  public int exitCode(String containerId) {
    return entry(containerId)
        .flatMap(entry -> entry.process().exitCode())
        .orElse(LocalProcess.KILLED);
  }

  /// Returns the output of a process; no lines if the server has forgotten the process.
  public ProcessLog.Tail output(String containerId) {
    return entry(containerId).map(Entry::log).orElseGet(ProcessLog::new).tail();
  }

  private Optional<Entry> entry(String containerId) {
    return entries.stream()
        .filter(entry -> entry.process().containerId().equals(containerId))
        .findFirst();
  }

  /// Sends all later calls of the webhooks behind a Service to a port. The Service need not exist.
  public void redirect(ObjectKey service, LocalPort port) {
    redirects.put(service, port);
  }

  /// Returns a view of the redirects, by Service.
  public Map<ObjectKey, LocalPort> redirects() {
    return Collections.unmodifiableMap(redirects);
  }
}
