package io.binnacle.spi.authorization;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.UserInfo;

/// Decides whether users may do what they request. Thread-safe; must be quick, since it is called
/// for every request. Also implements [io.binnacle.spi.Lifecycle] and
/// [io.binnacle.spi.BootstrapObjects] if it needs them.
///
/// The first authorizer that allows or denies decides; when none has an opinion, the request is
/// forbidden. If an authorizer throws, the request fails, unless it [fails open][#failsClosed].
/// Members of `system:masters` are always allowed.
///
/// An authorizer that lets the group `auditors` read and leaves the rest to others:
///
/// ```java
/// public Decision authorize(AccessRequest request) {
///   boolean reads = Set.of("get", "list", "watch").contains(request.verb());
///   return reads && request.user().inGroup("auditors")
///       ? new Decision.Allow("auditors may read")
///       : Decision.noOpinion();
/// }
/// ```
public interface Authorizer {

  Decision authorize(AccessRequest request) throws SpiException;

  /// Whether a request fails with a server error if [#authorize] throws. Otherwise the next
  /// authorizer decides, which is safe only for an authorizer that never denies. An
  /// [EvaluationException] makes this choice itself.
  default boolean failsClosed() {
    return true;
  }

  /// Returns the rules that this authorizer knows for a user in a namespace, for
  /// `SelfSubjectRulesReview`.
  default RuleSet rulesFor(UserInfo user, String namespace) throws SpiException {
    return RuleSet.incomplete("this authorizer cannot list its rules");
  }
}
