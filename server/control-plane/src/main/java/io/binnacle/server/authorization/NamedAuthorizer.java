package io.binnacle.server.authorization;

import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.authorization.Decision;
import io.binnacle.spi.authorization.RuleSet;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.UserInfo;

/// An authorizer that puts its name before its reasons for having no opinion, since a denial can
/// list the reasons of several authorizers. Thread-safe.
final class NamedAuthorizer implements Authorizer {
  private final String name;
  private final Authorizer authorizer;

  NamedAuthorizer(String name, Authorizer authorizer) {
    this.name = name;
    this.authorizer = authorizer;
  }

  static Authorizer of(String name, Authorizer authorizer, KubernetesFeatures features) {
    return VersionChange.AUTHORIZER_NAMES_IN_REASONS.isIn(features)
        ? new NamedAuthorizer(name, authorizer)
        : authorizer;
  }

  @Override
  public Decision authorize(AccessRequest request) throws SpiException {
    Decision decision = authorizer.authorize(request);
    return decision instanceof Decision.NoOpinion && !decision.reason().isEmpty()
        ? new Decision.NoOpinion(name + ": " + decision.reason())
        : decision;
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
