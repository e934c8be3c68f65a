package io.binnacle.dashboard;

import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.authorization.Decision;
import io.binnacle.spi.authorization.RuleSet;
import io.binnacle.spi.model.UserInfo;
import java.util.List;

/// Lets every authenticated user open the dashboard. Its files are public, and its routes return
/// only what the user may read through the API. Thread-safe.
public final class DashboardAuthorizer implements Authorizer {
  @Override
  public Decision authorize(AccessRequest request) {
    boolean isDashboard =
        request instanceof AccessRequest.PathAccess path
            && path.verb().equals("get")
            && (path.path() + "/").startsWith(DashboardFiles.ROOT + "/");
    return isDashboard && request.user().inGroup(UserInfo.ALL_AUTHENTICATED)
        ? new Decision.Allow("authenticated users may open the dashboard")
        : new Decision.NoOpinion("");
  }

  /// Reports no rules, so that `kubectl auth can-i --list` prints the same as with Kubernetes.
  @Override
  public RuleSet rulesFor(UserInfo user, String namespace) {
    return new RuleSet(List.of(), List.of(), /* complete= */ true, "");
  }
}
