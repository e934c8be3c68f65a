package io.binnacle.rehearse;

import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.operation.Verb;
import io.binnacle.kernel.request.RequestInfo;
import io.binnacle.kernel.request.RequestInfo.ResourceInfo;
import io.binnacle.kernel.request.RequestInterceptor;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.threads.RequestContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/// Watches the command's requests, to tell when it waits for the cluster. Thread-safe.
final class CommandTraffic implements RequestInterceptor {
  private static final RequestContext.Key<Optional<ResourceInfo>> REQUEST =
      new RequestContext.Key<>();

  /// A client that has not written for this long has no further write ready. kubectl's rate limit
  /// lets it send five a second.
  private static final Duration PAUSE = Duration.ofMillis(700);

  private final Journal journal;
  private final Evictions evictions;
  private final Set<String> resources = new TreeSet<>();
  private final List<ResourceInfo> watches = new ArrayList<>();

  /// When each read was first sent since the last change.
  private final Map<String, Long> firstReads = new HashMap<>();

  private Optional<Wait> poll = Optional.empty();
  private long seenChanges;
  private long lastActivity = System.nanoTime();
  private boolean hasApplied;

  /// @param subject what the command waits for
  /// @param unchanged for how long the command has seen nothing change
  record Wait(String subject, Duration unchanged) {}

  CommandTraffic(Journal journal, Evictions evictions) {
    this.journal = journal;
    this.evictions = evictions;
  }

  /// Returns the command's request that this thread handles.
  static Optional<ResourceInfo> currentRequest() {
    return REQUEST.orElse(Optional.empty());
  }

  static boolean isEviction(ResourceInfo request) {
    return request.subresource().equals("eviction");
  }

  @Override
  public Response intercept(
      UserInfo user, RequestInfo info, RawRequest raw, Supplier<Response> next) {
    if (raw.client().isInternal() || !(info instanceof ResourceInfo request)) {
      return REQUEST.with(Optional.empty()).call(next::get);
    }
    note(request, raw);
    Supplier<Response> handler = () -> REQUEST.with(Optional.of(request)).call(next::get);
    return isEviction(request) && raw.query().all("dryRun").isEmpty()
        ? evictions.handle(new ObjectKey(request.namespace(), request.name()), handler)
        : handler.get();
  }

  private synchronized void note(ResourceInfo request, RawRequest raw) {
    resources.add(request.resource().qualifiedResource());
    forgetReadsAfterChange();
    long now = System.nanoTime();
    if (request.verb() == Verb.WATCH) {
      watches.add(request);
      raw.client().onResponseEnd(() -> endWatch(request));
    } else if (raw.method().equals("GET")) {
      Long first = firstReads.putIfAbsent(raw.path() + "?" + raw.query().text(), now);
      if (first != null) {
        poll = Optional.of(new Wait(subjectOf(request), Duration.ofNanos(now - first)));
      }
    } else {
      lastActivity = now;
      hasApplied |= raw.headers().first("content-type").orElse("").contains("apply-patch");
    }
  }

  private synchronized void endWatch(ResourceInfo request) {
    watches.remove(request);
  }

  private void forgetReadsAfterChange() {
    long changes = journal.changes();
    if (changes != seenChanges) {
      seenChanges = changes;
      lastActivity = System.nanoTime();
      firstReads.clear();
      poll = Optional.empty();
    }
  }

  private static String subjectOf(ResourceInfo request) {
    String name = request.name().isEmpty() ? request.selectedName() : request.name();
    return (request.resource().resource() + " " + name).strip();
  }

  /// Returns what the command waits for: with an eviction, a watch, or a read that it repeats.
  synchronized Optional<Wait> waiting() {
    forgetReadsAfterChange();
    Duration quiet = Duration.ofNanos(System.nanoTime() - lastActivity);
    if (quiet.compareTo(PAUSE) < 0) {
      return Optional.empty();
    }
    if (evictions.areWaiting()) {
      return Optional.of(new Wait("evictions", Duration.ZERO));
    }
    return watches.isEmpty() ? poll : Optional.of(new Wait(subjectOf(watches.getLast()), quiet));
  }

  /// Returns the resources that the command has read or written, such as `deployments.apps`.
  synchronized Set<String> resources() {
    return new TreeSet<>(resources);
  }

  /// Whether the command has used server-side apply.
  synchronized boolean hasApplied() {
    return hasApplied;
  }
}
