package io.binnacle.authz;

import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.authorization.Decision;
import io.binnacle.spi.authorization.RuleSet;
import io.binnacle.spi.model.UserInfo;
import java.util.List;

/// Allows every request.
final class AlwaysAllowAuthorizer implements Authorizer {
  private static final List<String> ALL = List.of("*");

  @Override
  public Decision authorize(AccessRequest request) {
    return new Decision.Allow("");
  }

  @Override
  public RuleSet rulesFor(UserInfo user, String namespace) {
    List<String> anyName = List.of();
    boolean complete = true;
    String reasonIfIncomplete = "";
    return new RuleSet(
        List.of(new RuleSet.ResourceRule(ALL, ALL, ALL, anyName)),
        List.of(new RuleSet.PathRule(ALL, ALL)),
        complete,
        reasonIfIncomplete);
  }
}
