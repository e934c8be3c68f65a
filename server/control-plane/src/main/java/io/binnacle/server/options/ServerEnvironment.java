package io.binnacle.server.options;

import io.binnacle.kernel.request.RequestInterceptor;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.webhook.WebhookClient;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// What a program that embeds the server can customize.
///
/// @param time the time by which the whole server runs
/// @param requests called around each request
/// @param webhooks wraps the client that calls admission webhooks
/// @param storage wraps the store to which API objects are written
/// @param listensAtStart whether the server listens as soon as it starts, or only when
///   `BinnacleServer.listen` is called
/// @param finalizesObjects whether the server empties deleted namespaces and protects ServiceCIDRs
///   that are in use; kube-apiserver leaves both to kube-controller-manager
/// @param isCopy whether the server has the objects of another cluster. It then connects to no
///   kubelet, Pod, Service or webhook, and its program can restart it in memory for an upgrade
/// @param issuerClock keeps client certificates valid when `time` runs ahead
public record ServerEnvironment(
    ServerTime time,
    RequestInterceptor requests,
    UnaryOperator<WebhookClient> webhooks,
    UnaryOperator<StorageBackend> storage,
    boolean listensAtStart,
    boolean finalizesObjects,
    boolean isCopy,
    Optional<IssuerClock> issuerClock) {
  /// The clock by which some client certificates were issued. They are also accepted if they are
  /// valid by this clock.
  ///
  /// @param certificates selects them; gets certificates that are not verified yet
  public record IssuerClock(Clock clock, Predicate<X509Certificate> certificates) {}

  /// Returns the environment of a server that runs in its own process.
  public static ServerEnvironment ofProcess() {
    return new ServerEnvironment(
        ServerTime.system(),
        RequestInterceptor.NONE,
        UnaryOperator.identity(),
        UnaryOperator.identity(),
        /* listensAtStart= */ true,
        /* finalizesObjects= */ true,
        /* isCopy= */ false,
        Optional.empty());
  }

  /// Returns the same environment with another interceptor of requests.
  public ServerEnvironment withRequests(RequestInterceptor interceptor) {
    return new ServerEnvironment(
        time,
        interceptor,
        webhooks,
        storage,
        listensAtStart,
        finalizesObjects,
        isCopy,
        issuerClock);
  }

  /// Returns the same environment with another wrapper of the store.
  public ServerEnvironment withStorage(UnaryOperator<StorageBackend> wrapper) {
    return new ServerEnvironment(
        time, requests, webhooks, wrapper, listensAtStart, finalizesObjects, isCopy, issuerClock);
  }

  /// Returns the same environment for a server that opens no port at startup.
  public ServerEnvironment withoutListening() {
    return new ServerEnvironment(
        time,
        requests,
        webhooks,
        storage,
        /* listensAtStart= */ false,
        finalizesObjects,
        isCopy,
        issuerClock);
  }

  /// Returns the same environment for a server that does not finalize namespaces and ServiceCIDRs.
  public ServerEnvironment withoutFinalizing() {
    return new ServerEnvironment(
        time,
        requests,
        webhooks,
        storage,
        listensAtStart,
        /* finalizesObjects= */ false,
        isCopy,
        issuerClock);
  }
}
