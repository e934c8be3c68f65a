package io.binnacle.embeddedserver;

import io.binnacle.apimachinery.storage.ObservedStore;
import io.binnacle.apimachinery.storage.WrappedBackend;
import io.binnacle.controllermanager.time.ControlledTime;
import io.binnacle.embedded.Fault;
import io.binnacle.embedded.Fault.Effect;
import io.binnacle.embedded.FaultHandle;
import io.binnacle.embedded.ObjectChange;
import io.binnacle.embeddedserver.FaultRules.Subject;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.rendering.StatusRendering;
import io.binnacle.kernel.request.RequestInfo;
import io.binnacle.kernel.request.RequestInterceptor;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.observability.analysis.InterceptedResponses;
import io.binnacle.server.localprocess.ProcessReport;
import io.binnacle.server.options.ServerEnvironment;
import io.binnacle.server.options.ServerEnvironment.IssuerClock;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.value.Bytes;
import io.binnacle.threads.RequestContext;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Controls and observes an embedded control plane for tests: advances its clock, injects faults,
/// and records requests and changes of objects. Each control plane has its own. Thread-safe.
final class TestInstrumentation implements RequestInterceptor {
  private static final Bytes EVENTS = Bytes.utf8("/registry/events/");

  /// The origin of the changes that this thread makes.
  private static final RequestContext.Key<ChangeOrigin> ORIGIN = new RequestContext.Key<>();

  private final ControlledTime time;
  private volatile Runnable disturbanceListener = () -> {};
  private final FaultRules faults = new FaultRules(() -> disturbanceListener.run());
  private final ObjectHistory history = new ObjectHistory();
  private final Timeline timeline = new Timeline();

  /// Kept apart, so that the server's own requests do not push out those of the test.
  private final Timeline clientTimeline = new Timeline();

  private final StatusRendering statuses;
  private final ResourceCatalog builtIn;

  TestInstrumentation(ResourceCatalog builtIn) {
    this(builtIn, new ControlledTime(Duration.ZERO));
  }

  TestInstrumentation(ResourceCatalog builtIn, ControlledTime time) {
    this.builtIn = builtIn;
    this.statuses = new StatusRendering(builtIn.schemas());
    this.time = time;
  }

  /// The parts of the server that this program replaces.
  ServerEnvironment environment(boolean listensAtStart, IssuerClock issuerClock) {
    return new ServerEnvironment(
        time,
        this,
        webhooks -> new ControlledWebhooks(webhooks, faults, time),
        backend ->
            new WrappedBackend(
                backend,
                new ObservedStore(SharedHeap.ofProcess().limitedStore(backend), this::record)),
        listensAtStart,
        /* finalizesObjects= */ true,
        /* isCopy= */ false,
        Optional.of(issuerClock));
  }

  Instant now() {
    return time.clock().instant();
  }

  /// Called around each request, those of the server and its controllers included.
  @Override
  public Response intercept(
      UserInfo user, RequestInfo info, RawRequest request, Supplier<Response> next) {
    if (ToolRequests.isSending() || request.path().equals(ProcessReport.PATH)) {
      return next.get();
    }
    Instant began = now();
    long start = System.nanoTime();
    Subject subject = Subject.of(user.name(), info, request.client().isInternal());
    Optional<Effect> effect = faults.isEmpty() ? Optional.empty() : faults.match(subject);
    Response response =
        ORIGIN
            .with(ChangeOrigin.of(user.name(), info, request))
            .call(() -> respond(effect, subject, info, request, next));
    // The server's own reads are left out, since they only clutter the timeline.
    if (!user.name().equals(FaultRules.SERVER) || !request.method().equals("GET")) {
      Timeline.Request line =
          new Timeline.Request(
              began,
              user.name(),
              info.verbWord(),
              target(request),
              response.status(),
              Duration.ofNanos(System.nanoTime() - start),
              effect.map(met -> "  (fault: " + met + ")").orElse("") + failureMessage(response));
      timeline.add(line);
      if (effect.isPresent() || !request.client().isInternal()) {
        clientTimeline.add(line);
      }
    }
    return response;
  }

  @Override
  public void noteRejected(RequestInfo info, RawRequest request, List<String> reasons) {
    addToBoth(
        new Timeline.Rejection(
            now(),
            request.headers().first("user-agent").orElse("an unknown client"),
            info.verbWord(),
            target(request),
            reasons.isEmpty()
                ? "no credentials"
                : String.join("; ", reasons).replaceAll("\\R", " ")));
  }

  private static String target(RawRequest request) {
    String query = request.query().text();
    return request.path() + (query.isEmpty() ? "" : "?" + query);
  }

  private void addToBoth(Timeline.Line line) {
    timeline.add(line);
    clientTimeline.add(line);
  }

  void advance(Duration duration) {
    Instant began = now();
    disturbanceListener.run();
    time.advance(duration);
    addToBoth(new Timeline.ClockJump(began, duration));
  }

  private static String failureMessage(Response response) {
    return InterceptedResponses.failureStatus(response)
        .text("message")
        .map(text -> "  " + text.replaceAll("\\R", " "))
        .orElse("");
  }

  private Response respond(
      Optional<Effect> effect,
      Subject subject,
      RequestInfo info,
      RawRequest request,
      Supplier<Response> next) {
    return switch (effect.orElse(null)) {
      case Effect.Refuse(int status) -> refuse(status, info, request);
      case Effect.FailAfterCommit(int status) -> {
        Response response = next.get();
        if (response.status() >= 300) {
          yield response;
        }
        end(response);
        yield refuse(status, info, request);
      }
      case Effect.Delay(Duration delay) -> {
        try {
          time.sleep(delay);
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
          yield refuse(503, info, request);
        }
        yield controlled(next.get(), Optional.empty(), subject, request);
      }
      case null, default -> controlled(next.get(), effect, subject, request);
    };
  }

  /// Closes a response that is not sent to the client, if it is a stream.
  private static void end(Response response) {
    switch (response) {
      case Response.Watch watch -> watch.body().close();
      case Response.Proxied proxied -> proxied.body().close();
      case Response.Upgrade upgrade -> upgrade.tunnel().close();
      case Response.Content _, Response.LargeContent _ -> {}
    }
  }

  private Response refuse(int status, RequestInfo info, RawRequest request) {
    return statuses.failure(
        InjectedErrors.of(status, info, request), request.headers(), request.query());
  }

  private Response controlled(
      Response response, Optional<Effect> effect, Subject subject, RawRequest request) {
    return switch (response) {
      case Response.Watch watch -> controlledWatch(watch, effect, subject, request);
      case Response.Proxied proxied ->
          new Response.Proxied(
              proxied.status(),
              proxied.contentType(),
              proxied.headers(),
              proxied.body().afterClose(beginStream(request)::close));
      case Response.Upgrade upgrade ->
          new Response.Upgrade(
              upgrade.headers(), upgrade.tunnel().afterClose(beginStream(request)::close));
      case Response.Content _, Response.LargeContent _ -> response;
    };
  }

  /// A client's stream keeps the server from standing by until the result is closed.
  private ServerTime.Work beginStream(RawRequest request) {
    return request.client().isInternal() ? () -> {} : time.beginUse();
  }

  private Response controlledWatch(
      Response.Watch watch, Optional<Effect> effect, Subject subject, RawRequest request) {
    // Without a network connection it is unknown when the program reads the events of a watch.
    boolean countsAsWork = !(request.client() instanceof ProgramConnection);
    ServerTime.Work use = beginStream(request);
    Runnable forget = faults.noteWatch(watch.body(), subject);
    Runnable onClose =
        () -> {
          forget.run();
          use.close();
        };
    return new Response.Watch(
        watch.status(),
        watch.contentType(),
        watch.headers(),
        new ControlledWatch(watch.body(), time, effect, countsAsWork, onClose));
  }

  private void record(Commit commit, CommitResult.Committed result) {
    Instant now = now();
    history.add(
        result.revision(),
        now,
        ORIGIN.orElse(ChangeOrigin.SERVER),
        commit.changes(),
        result.previous());
    for (Change change : commit.changes()) {
      if (change instanceof Change.Put put && put.key().startsWith(EVENTS)) {
        addToBoth(new Timeline.Event(now, put.value()));
      }
    }
  }

  /// Must be called when the control plane is ready. Clears the timeline, which does not contain
  /// the start, and lets the heartbeats pause from now on while there is no client.
  void started() {
    timeline.clear();
    clientTimeline.clear();
    time.allowStandby();
  }

  /// Returns the instrumentation for a fork of the control plane. Its clock continues from the
  /// present time, and it has no faults.
  TestInstrumentation fork(boolean withHistory) {
    TestInstrumentation fork = new TestInstrumentation(builtIn, time.fork());
    if (withHistory) {
      history.copyTo(fork.history);
    }
    return fork;
  }

  ControlledTime time() {
    return time;
  }

  /// Sets the listener for each advance of the clock, and each request that meets a fault.
  void onDisturbance(Runnable listener) {
    disturbanceListener = listener;
  }

  FaultHandle inject(Fault fault) {
    return faults.add(fault, time::noteUse);
  }

  List<FaultRules.Unmatched> unmatchedFaults() {
    return faults.unmatched();
  }

  String clientTimeline() {
    return clientTimeline.toString();
  }

  List<ObjectChange> history(String path, Supplier<ServedResources> served) {
    return history.of(path, builtIn, served);
  }

  String timeline() {
    return timeline.toString();
  }
}
