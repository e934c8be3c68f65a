package io.binnacle.kernel.request;

import static io.binnacle.kernel.request.TestRequests.request;
import static io.binnacle.kernel.request.TestRequests.unendingRequest;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.kernel.access.AuthenticationChain;
import io.binnacle.kernel.access.AuthorizationChain;
import io.binnacle.kernel.access.Impersonation;
import io.binnacle.kernel.access.ImpersonationFilter;
import io.binnacle.kernel.access.TestVerifiers;
import io.binnacle.kernel.catalog.MadeUpResource;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.kernel.exchange.ProxiedBody;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.metrics.Metrics;
import io.binnacle.kernel.operation.OperationDispatcher;
import io.binnacle.kernel.operation.OperationRequest;
import io.binnacle.kernel.operation.Verb;
import io.binnacle.kernel.rendering.StatusRendering;
import io.binnacle.kernel.request.AggregatedApiFinder.ApiServer;
import io.binnacle.kernel.request.AggregatedApiFinder.AuthorizedCall;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.kernel.trace.RequestTracer;
import io.binnacle.memory.MemoryBudget;
import io.binnacle.spi.authentication.AuthenticationResult;
import io.binnacle.spi.authentication.Authenticator;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.authorization.Decision;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestPipelineTest {
  private static final ResourceCatalog CATALOG = MadeUpResource.CATALOG;
  private static final UserInfo ALICE = UserInfo.of("alice", "devs");

  private static final StatusRendering STATUSES =
      new StatusRendering(MadeUpResource.CATALOG.schemas());

  private final Metrics metrics = new Metrics();
  private final List<AccessRequest> asked = new ArrayList<>();
  private final List<OperationRequest> done = new ArrayList<>();
  private volatile boolean allowed = true;
  private OperationDispatcher operations = request -> ok();
  private List<String> tokenWarnings = List.of();

  /// What was passed on to another server.
  private final List<AuthorizedCall> passedOn = new ArrayList<>();

  private Response fromElsewhere = ok();
  private RequestLimiter limiter = new MaxInFlightLimits(400, 200);

  private final ApiServer elsewhere =
      call -> {
        passedOn.add(call);
        return fromElsewhere;
      };

  @AfterEach
  void close() {
    metrics.close();
  }

  private static Response ok() {
    return new Response.Content(200, "text/plain", "ok".getBytes(StandardCharsets.UTF_8));
  }

  private RequestPipeline pipeline() {
    Authorizer authorizer =
        request -> {
          asked.add(request);
          return allowed ? new Decision.Allow("") : new Decision.NoOpinion("not today");
        };
    return new RequestPipeline(
        new AuthenticationChain(TestVerifiers.TRUST_NONE, List.of(authenticator()), List.of("api")),
        new Impersonation(
            new AuthorizationChain(List.of(authorizer)),
            metrics.access(),
            ImpersonationFilter.CONSTRAINED),
        new AuthorizationChain(List.of(authorizer)),
        request -> {
          done.add(request);
          return operations.dispatch(request);
        },
        List.of(
            (request, _) -> request.path().equals("/open") ? Optional.of(ok()) : Optional.empty()),
        path -> path.startsWith("/apis/elsewhere/") ? Optional.of(elsewhere) : Optional.empty(),
        List.of(
            request -> request.path().equals("/healthz") ? Optional.of(ok()) : Optional.empty()),
        () -> CATALOG,
        metrics,
        new AuditIds(new SplittableRandom(1)),
        Optional.empty(),
        STATUSES,
        limiter,
        MemoryBudget.ofProcess(),
        RequestInterceptor.NONE,
        RequestTracer.off(),
        Duration.ofMinutes(1),
        ServerTime.system());
  }

  private Authenticator authenticator() {
    return credentials ->
        credentials.bearerToken().filter("good"::equals).isPresent()
            ? new AuthenticationResult.Authenticated(ALICE, Set.of(), tokenWarnings, Map.of())
            : AuthenticationResult.noOpinion();
  }

  private static ObjectValue status(Response response) {
    return JsonReader.readStored(text(response).getBytes(StandardCharsets.UTF_8));
  }

  private static String text(Response response) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    all.writeBytes(((Response.Content) response).body().toArray());
    return all.toString(StandardCharsets.UTF_8);
  }

  private static Optional<String> header(Response response, String name) {
    return response.headers().stream()
        .filter(header -> header.name().equals(name))
        .map(Header::value)
        .findFirst();
  }

  @Test
  void anAuthorizedRequestIsDispatched() {
    Response response = pipeline().handle(request("/api/v1/namespaces/ns/gizmos/p/log?x=1"));
    assertThat(response.status()).isEqualTo(200);
    UserInfo user = UserInfo.of("alice", "devs", "system:authenticated");
    assertThat(asked)
        .containsExactly(
            new AccessRequest.ResourceAccess(user, "get", "", "v1", "gizmos", "log", "ns", "p"));
    OperationRequest operation = done.getFirst();
    assertThat(operation.user()).isEqualTo(user);
    assertThat(operation.query().first("x")).contains("1");
    assertThat(header(response, "Cache-Control")).contains("no-cache, private");
    assertThat(header(response, "Audit-Id").orElseThrow()).hasSize(36);
  }

  /// Each is authorized as if it were a GET.
  @ParameterizedTest
  @CsvSource({
    "/api/v1/nodes/n/proxy/healthz,get,GET",
    "/api/v1/namespaces/ns/gizmos/p,get,NONE",
    "/api/v1/namespaces/ns/gizmos,list,NONE",
    "/api/v1/watch/nodes/n/proxy,watch,NONE",
  })
  void onlyAProxyTakesAHead(String path, String authorized, Verb done) {
    RawRequest get = request(path);
    pipeline()
        .handle(
            new RawRequest(
                "HEAD",
                get.path(),
                get.query(),
                get.headers(),
                get.body(),
                get.remoteAddress(),
                List.of()));
    assertThat(asked).extracting(AccessRequest::verb).containsExactly(authorized);
    assertThat(this.done).extracting(OperationRequest::verb).containsExactly(done);
  }

  @ParameterizedTest
  @CsvSource({
    "OPTIONS,/api/v1/nodes/n/proxy/healthz,'',OPTIONS",
    "TRACE,/api/v1/nodes/n/proxy/healthz,'',NONE",
    "OPTIONS,/api/v1/watch/nodes/n/proxy/healthz,watch,NONE",
  })
  void optionsIsRoutedOnlyIfItWasAuthorizedWithAnEmptyVerb(
      String method, String path, String authorized, Verb routed) {
    RawRequest get = request(path);
    pipeline()
        .handle(
            new RawRequest(
                method,
                get.path(),
                get.query(),
                get.headers(),
                get.body(),
                get.remoteAddress(),
                List.of()));
    assertThat(asked).extracting(AccessRequest::verb).containsExactly(authorized);
    assertThat(done).extracting(OperationRequest::verb).containsExactly(routed);
  }

  @Test
  void anUnauthenticatedRequestIsNeitherAuthorizedNorDispatched() {
    Response response =
        pipeline()
            .handle(request("/api/v1/gizmos", Map.of("Authorization", List.of("Bearer bad"))));
    assertThat(response.status()).isEqualTo(401);
    assertThat(status(response).text("reason")).contains("Unauthorized");
    assertThat(response.headers()).contains(Response.END_HTTP2_CONNECTION);
    assertThat(asked).isEmpty();
    assertThat(done).isEmpty();
    assertThat(pipeline().handle(request("/healthz")).headers())
        .doesNotContain(Response.END_HTTP2_CONNECTION);
  }

  @Test
  void anOpenPathNeedsNoAuthentication() {
    RawRequest unknown = request("/open", Map.of("Authorization", List.of("Bearer bad")));
    assertThat(pipeline().handle(unknown).status()).isEqualTo(200);
    assertThat(asked).isEmpty();
  }

  @Test
  void aForbiddenRequestIsNotDispatched() {
    allowed = false;
    Response response = pipeline().handle(request("/api/v1/namespaces/ns/gizmos"));
    assertThat(response.status()).isEqualTo(403);
    assertThat(status(response).text("message"))
        .contains(
            "gizmos is forbidden: User \"alice\" cannot list resource \"gizmos\" in API group \"\""
                + " in the namespace \"ns\": not today");
    assertThat(done).isEmpty();
    Response path = pipeline().handle(request("/healthz"));
    assertThat(path.status()).isEqualTo(403);
    assertThat(status(path).text("message"))
        .contains("forbidden: User \"alice\" cannot get path \"/healthz\": not today");
  }

  @Test
  void aRequestThatNeedsTooMuchMemoryGetsAStatus() {
    operations =
        request -> {
          byte[] absurd = new byte[Integer.MAX_VALUE];
          return new Response.Content(200, "text/plain", absurd);
        };
    Response response = pipeline().handle(request("/api/v1/gizmos"));
    assertThat(response.status()).isEqualTo(500);
    assertThat(status(response).text("reason")).contains("InternalError");
    assertThat(status(response).text("message").orElseThrow())
        .contains("the server ran out of memory while handling the request");
  }

  @Test
  void unknownPathsGetGosNotFoundPage() {
    assertThat(pipeline().handle(request("/healthz")).status()).isEqualTo(200);
    Response response = pipeline().handle(request("/nothing"));
    assertThat(response.status()).isEqualTo(404);
    assertThat(response.contentType()).isEqualTo("text/plain; charset=utf-8");
    assertThat(header(response, "X-Content-Type-Options")).contains("nosniff");
    assertThat(((Response.Content) response).body().toArray())
        .asString(StandardCharsets.UTF_8)
        .isEqualTo("404 page not found\n");
  }

  @ParameterizedTest
  @CsvSource({
    "timeout=50ms,0.05",
    "timeout=1m30s,60",
    "timeout=1.5s,1.5",
    "timeout=0,60",
    "timeout=,60",
    "x=1,60",
    "timeout=2h,60",
  })
  void theTimeoutParameterIsTheOperationsDeadline(String query, double seconds) {
    long began = System.nanoTime();
    pipeline().handle(request("/api/v1/gizmos?" + query));
    double left = done.getFirst().deadline().remaining().toNanos() / 1e9;
    double elapsed = (System.nanoTime() - began) / 1e9;
    assertThat(left).isBetween(Math.max(0, seconds - elapsed), seconds);
  }

  @Test
  void aMalformedTimeoutIsRejected() {
    Response response = pipeline().handle(request("/api/v1/gizmos?timeout=5x"));
    assertThat(response.status()).isEqualTo(400);
    assertThat(status(response).text("message").orElseThrow())
        .startsWith("invalid timeout specified in the request URL");
    assertThat(done).isEmpty();
  }

  @Test
  void anOperationThatTakesTooLongIsATimeout() {
    operations =
        request -> {
          throw ApiErrors.timeout("the store did not respond in time", 1);
        };
    Response response = pipeline().handle(request("/api/v1/gizmos?timeout=1ms"));
    assertThat(response.status()).isEqualTo(504);
    assertThat(status(response).text("reason")).contains("Timeout");
    assertThat(status(response).text("message"))
        .contains("Timeout: the store did not respond in time");
    assertThat(header(response, "Retry-After")).contains("1");
  }

  @Test
  void aBugIsAnInternalErrorThatShowsOnlyItsAuditId() {
    operations =
        request -> {
          throw new IllegalStateException("a secret");
        };
    Response response =
        pipeline()
            .handle(
                request(
                    "/api/v1/gizmos",
                    Map.of(
                        "Authorization",
                        List.of("Bearer good"),
                        "Audit-ID",
                        List.of("of-the-client"))));
    assertThat(response.status()).isEqualTo(500);
    assertThat(header(response, "Audit-Id")).contains("of-the-client");
    assertThat(status(response).text("message").orElseThrow())
        .startsWith("Internal error occurred: ")
        .contains("of-the-client")
        .doesNotContain("secret");
  }

  @Test
  void warningsBecomeHeaders() {
    operations =
        request -> {
          request.warnings().add("be careful");
          return ok();
        };
    assertThat(header(pipeline().handle(request("/api/v1/gizmos")), "Warning"))
        .contains("299 - \"be careful\"");
  }

  @Test
  void theServersOwnRequestsUseTheSamePipeline() {
    UserInfo self = UserInfo.of("system:apiserver");
    pipeline().handleAs(self, request("/api/v1/gizmos", Map.of()));
    assertThat(asked).singleElement().extracting(AccessRequest::user).isEqualTo(self);
    assertThat(done).singleElement().extracting(OperationRequest::user).isEqualTo(self);
  }

  @Test
  void aRequestForAnAggregatedApiIsAuthorizedBeforeItIsPassedOn() {
    String path = "/apis/elsewhere/v1/namespaces/ns/things";
    allowed = false;
    assertThat(pipeline().handle(request(path)).status()).isEqualTo(403);
    assertThat(passedOn).isEmpty();
    allowed = true;
    Response response = pipeline().handle(request(path + "?timeout=7s"));
    pipeline().handle(request(path + "?watch=1"));
    assertThat(done).isEmpty();
    assertThat(passedOn)
        .extracting(AuthorizedCall::user)
        .containsOnly(UserInfo.of("alice", "devs", "system:authenticated"));
    assertThat(header(response, "Audit-Id")).contains(passedOn.getFirst().auditId());
    assertThat(passedOn.getFirst().deadline().orElseThrow().remaining())
        .isLessThanOrEqualTo(Duration.ofSeconds(7));
    assertThat(passedOn.getLast().deadline()).as("of a watch").isEmpty();
  }

  @Test
  void aResponseFromElsewhereIsNotCached() {
    fromElsewhere =
        new Response.Proxied(
            200,
            "",
            List.of(new Header("Cache-Control", "max-age=9")),
            new ProxiedBody() {
              @Override
              public List<byte[]> next() {
                return List.of();
              }

              @Override
              public void close() {}
            });
    assertThat(pipeline().handle(request("/apis/elsewhere/v1")).headers())
        .contains(new Header("Cache-Control", "no-cache, private"));
  }

  @Test
  void aRequestWithinAnotherNeedsNoSeat() {
    limiter = _ -> new RequestLimiter.Refused(1, List.of());

    assertThat(pipeline().handleForController(ALICE, request("/api/v1/gizmos")).status())
        .isEqualTo(429);
    assertThat(pipeline().handleWithinRequest(ALICE, request("/api/v1/gizmos")).status())
        .isEqualTo(200);
  }

  @Test
  void authenticatorsAddWarnings() {
    tokenWarnings = List.of("an old token");
    assertThat(pipeline().handle(request("/api/v1/gizmos")).headers())
        .contains(new Header("Warning", "299 - \"an old token\""));
  }

  /// With the names and results of kube-apiserver.
  @Test
  void attemptsAreCounted() {
    pipeline().handle(request("/api/v1/gizmos"));
    pipeline().handle(request("/api/v1/gizmos", Map.of("authorization", List.of("Bearer bad"))));
    pipeline().handle(request("/api/v1/gizmos", Map.of()));
    allowed = false;
    pipeline().handle(request("/api/v1/gizmos"));
    assertThat(new String(metrics.scrape(), StandardCharsets.UTF_8).lines())
        .contains(
            "authentication_attempts{result=\"error\"} 1",
            "authentication_attempts{result=\"failure\"} 1",
            "authentication_attempts{result=\"success\"} 2",
            "authentication_duration_seconds_count{result=\"success\"} 2",
            "authenticated_user_requests{username=\"other\"} 2",
            "authorization_attempts_total{result=\"allowed\"} 1",
            "authorization_attempts_total{result=\"no-opinion\"} 1");
  }

  /// The server must be able to start whatever other servers do.
  @Test
  void theServersOwnRequestsAreNotPassedOn() {
    pipeline().handleAs(ALICE, request("/apis/elsewhere/v1/things"));
    assertThat(passedOn).isEmpty();
    assertThat(done).hasSize(1);
  }

  @Test
  void excessRequestsAreRejectedExceptWatches() throws Exception {
    CountDownLatch inside = new CountDownLatch(400);
    CountDownLatch go = new CountDownLatch(1);
    operations =
        request -> {
          inside.countDown();
          await(go);
          return ok();
        };
    RequestPipeline pipeline =
        new RequestPipeline(
            new AuthenticationChain(
                TestVerifiers.TRUST_NONE,
                List.of(credentials -> new AuthenticationResult.Authenticated(ALICE)),
                List.of("api")),
            new Impersonation(
                new AuthorizationChain(List.of(request -> new Decision.Allow(""))),
                metrics.access(),
                ImpersonationFilter.CONSTRAINED),
            new AuthorizationChain(List.of(request -> new Decision.Allow(""))),
            request -> operations.dispatch(request),
            List.of(),
            _ -> Optional.empty(),
            List.of(),
            () -> CATALOG,
            metrics,
            new AuditIds(new java.util.Random(1)),
            Optional.empty(),
            STATUSES,
            new MaxInFlightLimits(400, 200),
            MemoryBudget.ofProcess(),
            RequestInterceptor.NONE,
            RequestTracer.off(),
            Duration.ofMinutes(1),
            ServerTime.system());
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < 400; i++) {
      threads.add(Thread.startVirtualThread(() -> pipeline.handle(request("/api/v1/gizmos"))));
    }
    await(inside);
    Response refused = pipeline.handle(request("/api/v1/gizmos"));
    assertThat(refused.status()).isEqualTo(429);
    assertThat(refused.contentType()).isEqualTo("text/plain; charset=utf-8");
    assertThat(text(refused)).isEqualTo("Too many requests, please try again later.\n");
    assertThat(header(refused, "Retry-After")).contains("1");
    go.countDown();
    assertThat(pipeline.handle(request("/api/v1/gizmos?watch=true")).status()).isEqualTo(200);
    for (Thread thread : threads) {
      thread.join();
    }
    assertThat(pipeline.handle(request("/api/v1/gizmos")).status()).isEqualTo(200);
  }

  @Test
  void controllersAreNotRejectedWithoutFairness() {
    limiter = new MaxInFlightLimits(1, 1);
    operations = _ -> new Response.Content(200, "text/plain", new byte[100_000]);
    RequestPipeline pipeline = pipeline();
    RawRequest request = unendingRequest("/api/v1/gizmos");
    assertThat(pipeline.handle(request).status()).isEqualTo(200);
    assertThat(pipeline.handle(request).status()).isEqualTo(429);
    assertThat(pipeline.handleForController(ALICE, request).status()).isEqualTo(200);
  }

  private static void await(CountDownLatch latch) {
    try {
      assertThat(latch.await(60, TimeUnit.SECONDS)).isTrue();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
