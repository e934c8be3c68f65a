package io.binnacle.authz;

import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.authorization.Decision;
import io.binnacle.spi.authorization.RuleSet;
import io.binnacle.spi.model.UserInfo;
import java.util.List;

/// Has no opinion, in spite of its name, which is kube-apiserver's: authorizers after it may still
/// allow a request.
final class AlwaysDenyAuthorizer implements Authorizer {
  @Override
  public Decision authorize(AccessRequest request) {
    return new Decision.NoOpinion("Everything is forbidden.");
  }

  @Override
  public RuleSet rulesFor(UserInfo user, String namespace) {
    return new RuleSet(List.of(), List.of(), /* complete= */ true, "");
  }
}
