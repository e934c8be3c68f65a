package io.binnacle.kernel.write;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.kernel.operation.DeleteOptions;
import io.binnacle.kernel.operation.OperationRequest;
import io.binnacle.kernel.operation.RequestTarget;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Deletes an object that cannot be decrypted, as kube-apiserver does for the option
/// `ignoreStoreReadErrorWithClusterBreakingPotential`: without admission, finalizers or
/// preconditions, which all need the object. Thread-safe.
public final class UnsafeDeleter {
  private static final Logger LOG = LoggerFactory.getLogger(UnsafeDeleter.class);
  private static final String VERB = "unsafe-delete-ignore-read-errors";
  private static final String AUDIT_ANNOTATION = "apiserver.k8s.io/unsafe-delete-ignore-read-error";

  private final ObjectStore store;
  private final VerbAuthorizer authorizer;

  public UnsafeDeleter(ObjectStore store, VerbAuthorizer authorizer) {
    this.store = store;
    this.authorizer = authorizer;
  }

  /// Returns the Status for the response.
  ObjectValue delete(RequestTarget target) {
    OperationRequest request = target.request();
    GroupVersionResource resource = target.definition().address();
    String name = target.key().name();
    request.audit().annotate(AUDIT_ANNOTATION, "");
    Optional<String> refusal = authorizer.refusal(request, VERB);
    if (refusal.isPresent()) {
      throw ApiErrors.forbidden(
          resource, name, "not permitted to do \"" + VERB + "\", reason: " + refusal.get());
    }
    if (!store.deleteUnreadable(target.definition(), target.key(), request.deadline())) {
      // Upstream puts the resource in place of the kind.
      throw ApiErrors.invalid(
          new GroupVersionKind(resource.group(), resource.version(), resource.resource()),
          name,
          List.of(
              DeleteOptions.ignoreReadErrorIsInvalid(
                  "is exclusively used to delete corrupt object(s), try again by removing this"
                      + " option")));
    }
    LOG.atWarn()
        .addKeyValue("key", ObjectStore.keyOf(target.definition(), target.key()))
        .addKeyValue("user", request.user().name())
        .log("deleted an object that cannot be decrypted");
    return ObjectValue.builder()
        .put("kind", "Status")
        .put("apiVersion", "v1")
        .put("metadata", ObjectValue.empty())
        .put("status", "Success")
        .put(
            "details",
            ObjectValue.builder()
                .put("name", name)
                .put("kind", target.definition().kind().kind())
                .build())
        .put("code", 200)
        .build();
  }
}
