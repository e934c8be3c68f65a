package io.binnacle.server.authorization;

import io.binnacle.apimachinery.metrics.ConfigurationMetrics;
import io.binnacle.spi.Meters;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.authorization.Decision;
import io.binnacle.spi.authorization.EvaluationException;
import io.binnacle.spi.authorization.RuleSet;
import io.binnacle.spi.model.UserInfo;
import java.time.Clock;

/// The metrics of authorizers, named as in kube-apiserver. Thread-safe.
public final class AuthorizationMetrics {
  private final Meters meters;
  private final ConfigurationMetrics configuration;

  /// @param server the server's id
  public AuthorizationMetrics(Meters meters, Clock clock, String server) {
    this.meters = meters;
    this.configuration = new ConfigurationMetrics(meters, clock, "authorization", server);
  }

  /// The metrics of the AuthorizationConfiguration.
  public ConfigurationMetrics configuration() {
    return configuration;
  }

  /// Returns the authorizer with a counter of its decisions.
  public Authorizer withCounters(String type, String name, Authorizer authorizer) {
    return new CountingAuthorizer(
        authorizer, decisions(type, name, "allowed"), decisions(type, name, "denied"));
  }

  private Meters.Counter decisions(String type, String name, String decision) {
    return meters.counter(
        "apiserver_authorization_decisions", "type", type, "name", name, "decision", decision);
  }

  private record CountingAuthorizer(
      Authorizer authorizer, Meters.Counter allowed, Meters.Counter denied) implements Authorizer {

    @Override
    public Decision authorize(AccessRequest request) throws SpiException {
      try {
        Decision decision = authorizer.authorize(request);
        switch (decision) {
          case Decision.Allow _ -> allowed.increment();
          case Decision.Deny _ -> denied.increment();
          case Decision.NoOpinion _ -> {
            // Another authorizer decides, and is counted.
          }
        }
        return decision;
      } catch (EvaluationException e) {
        if (e.isDenial()) {
          denied.increment();
        }
        throw e;
      }
    }

    @Override
    public boolean failsClosed() {
      return authorizer.failsClosed();
    }

    @Override
    public RuleSet rulesFor(UserInfo user, String namespace) throws SpiException {
      return authorizer.rulesFor(user, namespace);
    }
  }
}
