package io.binnacle.audit;

import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.model.UserInfo;
import java.util.List;
import java.util.Set;

/// The audit policy: its first rule that matches a request decides what is recorded of it. Requests
/// that match none are not recorded. Immutable.
///
/// @param rules with the stages that the policy omits for all of them
/// @param omitManagedFields for rules that do not say it themselves
record AuditPolicy(List<AuditRule> rules, boolean omitManagedFields) {
  private static final Decision NOTHING =
      new Decision(AuditLevel.NONE, Set.of(), /* omitManagedFields= */ false);

  AuditPolicy {
    rules = List.copyOf(rules);
  }

  /// What is recorded of a request.
  record Decision(AuditLevel level, Set<AuditStage> omittedStages, boolean omitManagedFields) {}

  /// @param user the authenticated user, even if the request impersonates another one
  Decision decide(UserInfo user, AccessRequest request) {
    for (AuditRule rule : rules) {
      if (rule.matches(user, request)) {
        return new Decision(
            rule.level(), rule.omittedStages(), rule.omitManagedFields().orElse(omitManagedFields));
      }
    }
    return NOTHING;
  }
}
