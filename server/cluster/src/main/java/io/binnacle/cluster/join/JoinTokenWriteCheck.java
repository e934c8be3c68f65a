package io.binnacle.cluster.join;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.kernel.access.AuthorizationChain;
import io.binnacle.kinds.meta.GarbageCollectorFields;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.authorization.AccessRequest.PathAccess;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;

/// Refuses writes of a join token's Secret by users who may not add servers. To add servers, a user
/// needs the verb `create` on the non-resource URL `/binnacle/join`. A join token gives access to
/// the cluster's keys, so permission to write Secrets is not enough. Unlike an admission plugin,
/// this check cannot be disabled. Thread-safe.
public final class JoinTokenWriteCheck {
  private static final String VERB = "create";

  private final AuthorizationChain authorization;

  public JoinTokenWriteCheck(AuthorizationChain authorization) {
    this.authorization = authorization;
  }

  /// Checks an object before it is stored, unless the request changes only fields that the garbage
  /// collector sets.
  ///
  /// @throws ApiException 403 when the object is the Secret of a join token and the user lacks the
  ///   permission
  public void check(AdmissionRequest request) {
    boolean writes =
        request.operation() == Operation.CREATE || request.operation() == Operation.UPDATE;
    ObjectValue secret = request.object().orElse(ObjectValue.empty());
    if (!writes
        || !request.resource().equals(GroupVersionResource.core("secrets"))
        || !request.key().namespace().equals(JoinToken.NAMESPACE)
        || secret.at("data", JoinToken.USAGE).isEmpty()
        || request
            .oldObject()
            .filter(old -> GarbageCollectorFields.onlyTheseChange(old, secret))
            .isPresent()) {
      return;
    }
    if (!authorization.allows(new PathAccess(request.user(), VERB, JoinHandler.PATH))) {
      throw ApiErrors.forbidden(
          request.resource(),
          secret.text("metadata", "name").orElse(""),
          "a Secret with "
              + JoinToken.USAGE
              + " lets a server join the control plane and get its keys: user "
              + FieldError.quote(request.user().name())
              + " needs the verb \""
              + VERB
              + "\" on the path "
              + JoinHandler.PATH);
    }
  }
}
