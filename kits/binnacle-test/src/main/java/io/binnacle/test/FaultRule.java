package io.binnacle.test;

import io.binnacle.embedded.Fault;
import io.binnacle.embedded.Fault.Effect;
import io.binnacle.embedded.FaultHandle;
import io.binnacle.embedded.RequestMatch;
import java.time.Duration;
import java.util.function.Function;

/// Builds a rule by which requests fail or are delayed. The last call, for example [#refuse], puts
/// the rule into force; it ends when the returned handle or the control plane is closed. If several
/// rules match a request, the newest applies. A rule does not apply to a watch that is already
/// open.
public final class FaultRule {
  private final Function<Fault, FaultHandle> injection;
  private final RequestMatch requests;
  private final int times;

  private FaultRule(Function<Fault, FaultHandle> injection, RequestMatch requests, int times) {
    this.injection = injection;
    this.requests = requests;
    this.times = times;
  }

  FaultRule(Function<Fault, FaultHandle> injection, String verb, String resource) {
    this(injection, RequestMatch.of(verb, resource), Integer.MAX_VALUE);
  }

  /// Restricts the rule to objects in this namespace.
  public FaultRule inNamespace(String namespace) {
    return with(
        new RequestMatch(
            requests.verb(), requests.resource(), namespace, requests.name(), requests.user()));
  }

  /// Restricts the rule to objects with this name.
  public FaultRule named(String name) {
    return with(
        new RequestMatch(
            requests.verb(), requests.resource(), requests.namespace(), name, requests.user()));
  }

  /// Restricts the rule to requests of this user, such as `kubernetes-admin` for the test's
  /// kubeconfig. Otherwise the rule matches the built-in controllers too.
  public FaultRule by(String user) {
    return with(
        new RequestMatch(
            requests.verb(), requests.resource(), requests.namespace(), requests.name(), user));
  }

  /// Restricts the rule to the next `count` requests.
  public FaultRule times(int count) {
    return new FaultRule(injection, requests, count);
  }

  /// Answers with an error, for example 409, 429 or 500, instead of handling the request.
  public FaultHandle refuse(int status) {
    return inject(new Effect.Refuse(status));
  }

  /// Handles the request, but answers with an error, as when a response is lost.
  public FaultHandle failAfterCommit(int status) {
    return inject(new Effect.FailAfterCommit(status));
  }

  /// Waits before the request is handled; for a webhook, before it is called.
  public FaultHandle delay(Duration duration) {
    return inject(new Effect.Delay(duration));
  }

  /// Ends a watch after `count` events, without an error.
  public FaultHandle dropAfterEvents(int count) {
    return inject(new Effect.DropWatch(count));
  }

  /// Ends a watch after `count` events with the error 410, so that its client must list again.
  public FaultHandle expireAfterEvents(int count) {
    return inject(new Effect.ExpireWatch(count));
  }

  /// Delays each event of a watch.
  public FaultHandle delayEvents(Duration duration) {
    return inject(new Effect.DelayEvents(duration));
  }

  private FaultRule with(RequestMatch narrower) {
    return new FaultRule(injection, narrower, times);
  }

  private FaultHandle inject(Effect effect) {
    return injection.apply(new Fault(requests, effect, times));
  }
}
