package io.binnacle.servertests.fuzz;

import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.authorization.Decision;
import io.binnacle.spi.authorization.RuleSet;
import io.binnacle.spi.model.UserInfo;
import java.util.ArrayList;
import java.util.List;

/// Lets one user do everything and remembers, a thread for itself, what was asked about him. About
/// others it has no opinion.
final class RecordingAuthorizer implements Authorizer {
  static final String USER = "walker";

  private static final ThreadLocal<List<AccessRequest>> ASKED =
      ThreadLocal.withInitial(ArrayList::new);

  /// Forgets what this thread was asked.
  static void mark() {
    ASKED.get().clear();
  }

  /// What this thread was asked since the mark.
  static List<AccessRequest> asked() {
    return List.copyOf(ASKED.get());
  }

  @Override
  public Decision authorize(AccessRequest request) {
    if (!request.user().name().equals(USER)) {
      return new Decision.NoOpinion("");
    }
    ASKED.get().add(request);
    return new Decision.Allow("");
  }

  @Override
  public RuleSet rulesFor(UserInfo user, String namespace) {
    return new RuleSet(List.of(), List.of(), true, "");
  }
}
