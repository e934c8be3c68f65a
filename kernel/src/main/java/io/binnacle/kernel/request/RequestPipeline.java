package io.binnacle.kernel.request;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.time.GoDuration;
import io.binnacle.kernel.access.AuthenticationChain;
import io.binnacle.kernel.access.AuthorizationChain;
import io.binnacle.kernel.access.Impersonation;
import io.binnacle.kernel.audit.AuditTrail;
import io.binnacle.kernel.audit.Auditor;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.exchange.AuditAnnotations;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.metrics.Metrics;
import io.binnacle.kernel.operation.OperationDispatcher;
import io.binnacle.kernel.operation.OperationRequest;
import io.binnacle.kernel.operation.Verb;
import io.binnacle.kernel.operation.Warnings;
import io.binnacle.kernel.registry.WatchEventBarrier;
import io.binnacle.kernel.rendering.StatusRendering;
import io.binnacle.kernel.request.AggregatedApiFinder.AuthorizedCall;
import io.binnacle.kernel.request.RequestInfo.PathInfo;
import io.binnacle.kernel.request.RequestInfo.ResourceInfo;
import io.binnacle.kernel.request.RequestLimiter.Arrival;
import io.binnacle.kernel.request.RequestStage.AuthenticatedRequest;
import io.binnacle.kernel.request.RequestStage.AuthorizedRequest;
import io.binnacle.kernel.request.RequestStage.ResolvedRequest;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.kernel.time.ServerTime.Work;
import io.binnacle.kernel.trace.Latency;
import io.binnacle.kernel.trace.RequestTrace;
import io.binnacle.kernel.trace.RequestTracer;
import io.binnacle.memory.MemoryBudget;
import io.binnacle.memory.RequestMemory;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.Decision;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.threads.ClientThreadLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;

/// Processes every request, including the server's own, in the same steps: see [#process] for their
/// order. Thread-safe.
public final class RequestPipeline {
  private static final String CACHE_CONTROL = "Cache-Control";

  private static final String AUTHORIZATION_REASON = "authorization.k8s.io/reason";
  private static final UserInfo NOT_AUTHENTICATED = UserInfo.of("");

  /// The group of those who watch over the cluster.
  private static final String MONITORING = "system:monitoring";

  private static final int UNAUTHORIZED = 401;
  private static final int FORBIDDEN = 403;
  private static final int INTERNAL_ERROR = 500;
  private static final Duration OVERDUE_AFTER = Duration.ofMinutes(1);

  private final AuthenticationChain authentication;
  private final Impersonation impersonation;
  private final AuthorizationChain authorization;
  private final OperationDispatcher operations;
  private final NetworkHandlers network;
  private final List<PathHandler> paths;
  private final RequestMeter meter;
  private final Metrics metrics;
  private final AuditIds auditIds;
  private final Optional<? extends Auditor> auditor;
  private final ErrorResponses errorResponses;
  private final LimitedRequests limited;
  private final BudgetedRequests budgeted;
  private final ThreadLimitedRequests threads = new ThreadLimitedRequests();
  private final RequestInterceptor interceptor;
  private final RequestTracer tracer;
  private final Duration longestTimeout;
  private final ServerTime time;
  private final SlowRequestLog slowRequests = new SlowRequestLog();

  /// The handlers for requests from the network. The server's own requests do not reach them, so
  /// that it can start even if the servers of aggregated APIs fail.
  ///
  /// @param unauthenticated the handlers of paths that need no authentication
  /// @param forServer whether the request is the server's own or that of one of its controllers
  /// @param hasSeat whether it is part of a request that flow control has admitted
  private record NetworkHandlers(
      List<SelfAuthenticatingHandler> unauthenticated,
      AggregatedApiFinder aggregated,
      boolean forServer,
      boolean hasSeat) {

    NetworkHandlers(
        List<SelfAuthenticatingHandler> unauthenticated,
        AggregatedApiFinder aggregated,
        boolean forServer) {
      this(unauthenticated, aggregated, forServer, /* hasSeat= */ false);
    }

    static final NetworkHandlers NONE =
        new NetworkHandlers(List.of(), _ -> Optional.empty(), /* forServer= */ true);
  }

  /// @param unauthenticatedPaths the handlers of paths that need no authentication
  /// @param aggregated finds the servers to which requests from the network are passed on
  /// @param paths the handlers of the other paths that are not resources, such as `/metrics`
  /// @param limiter decides when a request is handled
  /// @param memory limits the memory of requests, except the server's own
  /// @param interceptor called around each request
  /// @param tracer is told of each request that has ended
  /// @param longestTimeout how long a request may take, unless it is long-running
  /// @param time counts each request as work until it has been handled
  public RequestPipeline(
      AuthenticationChain authentication,
      Impersonation impersonation,
      AuthorizationChain authorization,
      OperationDispatcher operations,
      List<SelfAuthenticatingHandler> unauthenticatedPaths,
      AggregatedApiFinder aggregated,
      List<PathHandler> paths,
      Supplier<ResourceCatalog> catalog,
      Metrics metrics,
      AuditIds auditIds,
      Optional<? extends Auditor> auditor,
      StatusRendering statuses,
      RequestLimiter limiter,
      MemoryBudget memory,
      RequestInterceptor interceptor,
      RequestTracer tracer,
      Duration longestTimeout,
      ServerTime time) {
    this.longestTimeout = longestTimeout;
    this.authentication = authentication;
    this.impersonation = impersonation;
    this.authorization = authorization;
    this.operations = operations;
    this.network =
        new NetworkHandlers(List.copyOf(unauthenticatedPaths), aggregated, /* forServer= */ false);
    this.paths = List.copyOf(paths);
    this.meter = new RequestMeter(catalog, metrics.requests());
    this.metrics = metrics;
    this.limited = new LimitedRequests(limiter, metrics);
    this.budgeted = new BudgetedRequests(memory);
    this.auditIds = auditIds;
    this.auditor = auditor;
    this.errorResponses = new ErrorResponses(statuses);
    this.interceptor = interceptor;
    this.tracer = tracer;
    this.time = time;
  }

  /// Handles a request from the network. As in kube-apiserver, clients that are not authenticated
  /// cannot keep HTTP/2 connections, which cost a server more than they cost a client.
  public Response handle(RawRequest raw) {
    AtomicBoolean authenticated = new AtomicBoolean();
    Function<RequestNotes, UserInfo> authenticator =
        notes -> {
          UserInfo user = authenticate(raw, notes);
          if (!user.inGroup(UserInfo.ALL_UNAUTHENTICATED)) {
            authenticated.set(true);
            raw.client().markAuthenticated();
          }
          return user;
        };
    Response response =
        WatchEventBarrier.during(
            WatchEventBarrier.USUAL_LIMIT, () -> handle(raw, network, authenticator));
    return authenticated.get()
        ? response
        : response.withHeaders(List.of(Response.END_HTTP2_CONNECTION));
  }

  /// Handles a request from the program that runs the server, like one from the network, but as the
  /// given user.
  public Response handleFromProgram(UserInfo user, RawRequest raw) {
    return handle(raw, network, _ -> user);
  }

  private UserInfo authenticate(RawRequest raw, RequestNotes notes) {
    long started = System.nanoTime();
    List<String> rejections = new ArrayList<>();
    try {
      UserInfo user = authentication.authenticate(raw, notes, rejections::add);
      metrics.access().recordAuthenticated(user.name(), since(started));
      RequestTrace.completed("authentication");
      return user;
    } catch (ApiException refusal) {
      boolean hasCredentials =
          !raw.clientCertificates().isEmpty() || raw.headers().first("authorization").isPresent();
      metrics.access().recordNotAuthenticated(hasCredentials, since(started));
      if (refusal.status().code() == UNAUTHORIZED) {
        interceptor.noteRejected(RequestInfoFactory.resolve(raw), raw, rejections);
      }
      throw refusal;
    } finally {
      RequestTrace.spent(Latency.AUTHENTICATION, started);
    }
  }

  private static Duration since(long started) {
    return Duration.ofNanos(System.nanoTime() - started);
  }

  /// Handles a request that the server makes to itself as the given user.
  public Response handleAs(UserInfo user, RawRequest raw) {
    return handle(raw, NetworkHandlers.NONE, _ -> user);
  }

  /// Handles a request that a controller in the server makes as the given user. Unlike the server
  /// itself, controllers reach aggregated APIs too.
  public Response handleForController(UserInfo user, RawRequest raw) {
    return handle(
        raw,
        new NetworkHandlers(List.of(), network.aggregated(), /* forServer= */ true),
        _ -> user);
  }

  /// Handles a request that a plugin makes as the user of the request that it is serving. It needs
  /// no seat of its own: if the outer requests held all seats of their level, none of them could go
  /// on.
  public Response handleWithinRequest(UserInfo user, RawRequest raw) {
    return handle(
        raw,
        new NetworkHandlers(
            List.of(), network.aggregated(), /* forServer= */ true, /* hasSeat= */ true),
        _ -> user);
  }

  /// Processes a request, converts a failure to its error response, and adds metrics and common
  /// headers.
  private Response handle(
      RawRequest raw, NetworkHandlers handlers, Function<RequestNotes, UserInfo> authenticator) {
    RequestTrace trace = new RequestTrace();
    String auditId = auditIds.of(raw);
    ResolvedRequest request = new ResolvedRequest(raw, RequestInfoFactory.resolve(raw));
    AuditTrail audit = beginAudit(request, auditId, trace);
    RequestNotes notes = new RequestNotes(new Warnings(), audit);
    RequestTimeout timeout = new RequestTimeout(raw, auditId);
    Response response;
    try (Work _ = time.beginWork()) {
      Supplier<Response> steps =
          () -> process(request, auditId, handlers, authenticator, notes, timeout);
      response = trace.during(() -> AuditAnnotations.during(audit::annotate, steps::get));
    } catch (RuntimeException | Error failure) {
      response = errorResponses.of(failure, raw, auditId, audit);
    }
    response = audit.responded(timeout.orSent(response), raw.client());
    int status = response.status();
    response =
        meter.measure(
            request,
            response,
            trace,
            () -> tracer.report(() -> TracedRequest.of(request, status, auditId), trace));
    if (!handlers.equals(NetworkHandlers.NONE) && response instanceof Response.Content) {
      slowRequests.logIfSlow(raw, timeout.user(), response.status(), auditId, trace);
    }
    // Responses of other servers must not be cached either, even if their headers allow it.
    boolean hasCacheControl =
        !(response instanceof Response.Proxied)
            && response.headers().stream().anyMatch(header -> header.name().equals(CACHE_CONTROL));
    return response.withHeaders(headers(auditId, notes.warnings(), hasCacheControl));
  }

  private AuditTrail beginAudit(ResolvedRequest request, String auditId, RequestTrace trace) {
    return auditor.isPresent()
        ? auditor
            .get()
            .begin(
                request.raw(),
                auditId,
                accessOf(NOT_AUTHENTICATED, request.info()),
                isLongRunning(request.info()),
                trace)
        : AuditTrail.NONE;
  }

  /// The steps of every request, in their order, which is that of kube-apiserver's filters.
  private Response process(
      ResolvedRequest request,
      String auditId,
      NetworkHandlers handlers,
      Function<RequestNotes, UserInfo> authenticator,
      RequestNotes notes,
      RequestTimeout timeout) {
    for (SelfAuthenticatingHandler handler : handlers.unauthenticated()) {
      Optional<Response> response = handler.answer(request.raw(), notes.audit());
      if (response.isPresent()) {
        return response.get();
      }
    }
    checkTimeout(request);
    // Operators' paths, such as that of backups, may take much longer.
    if (request.info() instanceof ResourceInfo && !isLongRunning(request.info())) {
      timeout.start(timeout(request.raw()), errorResponses);
    }
    UserInfo user = authenticator.apply(notes);
    timeout.setUser(user);
    if (!notes.audit().authenticated(user)) {
      return ErrorResponses.notEvaluated("failed to store audit event", request.raw());
    }
    boolean isTrusted = user.inGroup(UserInfo.MASTERS) || user.inGroup(MONITORING);
    tracer.begin(request.raw().headers(), isTrusted, RequestTrace.current());
    RawRequest withoutCredentials = authentication.withoutCredentials(request.raw());
    AuthenticatedRequest authenticated =
        new AuthenticatedRequest(withoutCredentials, request.info(), user, user);
    AuthenticatedRequest impersonated;
    try {
      impersonated = impersonate(authenticated, notes.audit());
    } catch (ApiException refusal) {
      return errorResponses.ofRefusal(refusal, request.raw());
    }
    Function<Runnable, Response> handler =
        beforeDelegation -> {
          RequestTrace.completed("wait for its turn");
          return interceptor.intercept(
              impersonated.user(),
              request.info(),
              request.raw(),
              () -> {
                try {
                  return withThreadLimit(
                      impersonated,
                      handlers,
                      () -> answer(impersonated, auditId, handlers, notes, beforeDelegation));
                } catch (RuntimeException | Error failure) {
                  return errorResponses.of(failure, request.raw(), auditId, notes.audit());
                }
              });
        };
    Supplier<Response> inTurn =
        () ->
            handlers.hasSeat() || isUnlimited(request.info())
                ? handler.apply(() -> {})
                : limited.handle(arrivalOf(impersonated, handlers), request.raw(), handler);
    return handlers.equals(NetworkHandlers.NONE)
        ? RequestMemory.UNLIMITED.during(inTurn::get)
        : budgeted.handle(user, withoutCredentials, isLongRunning(request.info()), inTurn);
  }

  private Response withThreadLimit(
      AuthenticatedRequest request, NetworkHandlers handlers, Supplier<Response> handler) {
    if (handlers.forServer() || isUnlimited(request.info())) {
      return ClientThreadLimit.exempt(handler);
    }
    String client = BudgetedRequests.clientOf(request.requester());
    return threads.handle(client, request.raw(), allowedTime(request), handler);
  }

  /// Finds a client's request that has far outlasted its timeout, which cannot interrupt a plugin.
  public Optional<Thread> findOverdueRequest() {
    return threads.findRequestOlderThan(longestTimeout.plus(OVERDUE_AFTER));
  }

  private Duration allowedTime(AuthenticatedRequest request) {
    return isLongRunning(request.info()) ? longestTimeout : timeout(request.raw());
  }

  /// Streams to pods and the like may last for hours, and cost little.
  private static boolean isUnlimited(RequestInfo info) {
    return info instanceof ResourceInfo resource
        && resource.isLongRunning()
        && resource.verb() != Verb.WATCH;
  }

  /// A request may spend a quarter of its time waiting for its turn.
  private Arrival arrivalOf(AuthenticatedRequest request, NetworkHandlers handlers) {
    return new Arrival(
        accessOf(request.user(), request.info()),
        request.raw().query(),
        Duration.ofNanos(allowedTime(request).toNanos() / 4),
        handlers.forServer(),
        request.raw().client()::hasLeft);
  }

  /// Authorizes a request and passes it to its handler.
  ///
  /// @param beforeDelegation called before the request is passed on to an aggregated API
  private Response answer(
      AuthenticatedRequest request,
      String auditId,
      NetworkHandlers handlers,
      RequestNotes notes,
      Runnable beforeDelegation) {
    AuthorizedRequest authorized;
    try {
      authorized = authorize(request, notes.audit());
    } catch (ApiException refusal) {
      if (refusal.status().code() == INTERNAL_ERROR) {
        return ErrorResponses.notEvaluated(refusal.status().message(), request.raw());
      }
      if (refusal.status().code() != FORBIDDEN) {
        throw refusal;
      }
      return errorResponses.ofRefusal(refusal, request.raw());
    }
    return handlers
        .aggregated()
        .find(request.raw().path())
        .map(
            server -> {
              beforeDelegation.run();
              return server.answer(callOf(authorized, auditId));
            })
        .orElseGet(() -> dispatch(authorized, notes));
  }

  private Optional<Response> answerOf(AuthorizedRequest request) {
    Supplier<UserInfo> user =
        () ->
            impersonation.impersonateUnconstrained(
                accessOf(request.requester(), request.info()), request.raw().headers());
    for (PathHandler handler : paths) {
      Optional<Response> answer = handler.answer(request.raw(), user);
      if (answer.isPresent()) {
        return answer;
      }
    }
    return Optional.empty();
  }

  private AuthenticatedRequest impersonate(AuthenticatedRequest request, AuditTrail audit) {
    return request.withUser(
        impersonation.impersonate(
            accessOf(request.user(), request.info()), request.raw().headers(), audit));
  }

  private AuthorizedRequest authorize(AuthenticatedRequest request, AuditTrail audit) {
    AccessRequest access = accessOf(request.user(), request.info());
    long started = System.nanoTime();
    String result = "error";
    try {
      Decision decision = authorization.decide(access);
      result =
          switch (decision) {
            case Decision.Allow _ -> "allowed";
            case Decision.Deny _ -> "denied";
            case Decision.NoOpinion _ -> "no-opinion";
          };
      boolean isAllowed = decision instanceof Decision.Allow;
      audit.annotate("authorization.k8s.io/decision", isAllowed ? "allow" : "forbid");
      audit.annotate(AUTHORIZATION_REASON, decision.reason());
      if (!isAllowed) {
        throw AuthorizationChain.forbidden(access, decision.reason());
      }
    } catch (ApiException failed) {
      audit.annotate(AUTHORIZATION_REASON, "internal error");
      throw failed;
    } finally {
      metrics.access().recordAuthorization(result, since(started));
      RequestTrace.spent(Latency.AUTHORIZATION, started);
      RequestTrace.completed("authorization");
    }
    return new AuthorizedRequest(
        request.raw(), request.info(), request.user(), request.requester());
  }

  private static AccessRequest accessOf(UserInfo user, RequestInfo info) {
    return switch (info) {
      case PathInfo path -> new AccessRequest.PathAccess(user, path.verbWord(), path.path());
      case ResourceInfo resource ->
          new AccessRequest.ResourceAccess(
              user,
              resource.verbWord(),
              resource.resource().group(),
              resource.resource().version(),
              resource.resource().resource(),
              resource.subresource(),
              resource.namespace(),
              resource.name().isEmpty() ? resource.selectedName() : resource.name(),
              resource.selectors());
    };
  }

  private static boolean isLongRunning(RequestInfo info) {
    return info instanceof ResourceInfo resource && resource.isLongRunning();
  }

  private AuthorizedCall callOf(AuthorizedRequest request, String auditId) {
    return new AuthorizedCall(
        request.raw(),
        request.info(),
        request.user(),
        auditId,
        isLongRunning(request.info())
            ? Optional.empty()
            : Optional.of(Deadline.after(timeout(request.raw()))));
  }

  private Response dispatch(AuthorizedRequest request, RequestNotes notes) {
    return switch (request.info()) {
      case ResourceInfo info when !hasExactPrefix(request.raw(), info) -> Response.pageNotFound();
      case ResourceInfo info -> operations.dispatch(operationRequest(request, info, notes));
      case PathInfo path -> answerOf(request).orElseGet(Response::pageNotFound);
    };
  }

  /// Whether the path begins with `/api/` or `/apis/` as its group requires. Upstream authorizes
  /// `//api/v1/pods` and `/apis//v1/pods` as pods, and then answers 404.
  private static boolean hasExactPrefix(RawRequest request, ResourceInfo info) {
    return request.path().startsWith(info.resource().group().isEmpty() ? "/api/" : "/apis/");
  }

  private OperationRequest operationRequest(
      AuthorizedRequest request, ResourceInfo info, RequestNotes notes) {
    // Upstream authorizes a HEAD as a GET, and any method on a `/watch/` path as a watch, and then
    // finds no route for them. Only the proxy subresource serves HEAD.
    boolean isRead =
        switch (info.verb()) {
          case GET, LIST, WATCH -> true;
          case CREATE, UPDATE, PATCH, DELETE, DELETE_COLLECTION, OPTIONS, NONE -> false;
        };
    boolean isProxied = info.verb() == Verb.GET && info.subresource().equals("proxy");
    boolean hasRoute = !isRead || isProxied || request.raw().method().equals("GET");
    Verb verb = hasRoute ? info.verb() : Verb.NONE;
    // Limits the wait for the body and for the store, not how long a watch or a stream lasts.
    Deadline deadline =
        Deadline.after(info.isLongRunning() ? longestTimeout : timeout(request.raw()));
    return new OperationRequest(
        verb,
        info.resource(),
        info.subresource(),
        info.subpath(),
        info.inNamespace(),
        info.namespace(),
        info.name(),
        request.user(),
        request.requester(),
        request.raw().query(),
        request.raw().headers(),
        request.raw().body().withDeadline(deadline),
        deadline,
        notes.warnings(),
        notes.audit(),
        request.raw());
  }

  /// Refuses a malformed `timeout` parameter; upstream does so before authentication.
  private void checkTimeout(ResolvedRequest request) {
    if (!isLongRunning(request.info())) {
      timeout(request.raw());
    }
  }

  /// The `timeout` parameter, a Go duration; the longest timeout if it is absent, longer or not
  /// positive.
  private Duration timeout(RawRequest request) {
    Optional<String> parameter = request.query().first("timeout").filter(text -> !text.isEmpty());
    if (parameter.isEmpty()) {
      return longestTimeout;
    }
    Duration timeout =
        switch (GoDuration.parse(parameter.get())) {
          case GoDuration.Valid(Duration duration) -> duration;
          case GoDuration.Malformed(String why) ->
              throw ApiErrors.badRequest("invalid timeout specified in the request URL - " + why);
        };
    boolean usable = timeout.isPositive() && timeout.compareTo(longestTimeout) < 0;
    return usable ? timeout : longestTimeout;
  }

  private static List<Header> headers(String auditId, Warnings warnings, boolean hasCacheControl) {
    List<Header> headers = new ArrayList<>();
    headers.add(new Header("Audit-Id", auditId));
    if (!hasCacheControl) {
      headers.add(new Header(CACHE_CONTROL, "no-cache, private"));
    }
    headers.addAll(warnings.headers());
    return headers;
  }
}
