package io.binnacle.server.extension;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.access.AuthorizationChain;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Reads the watch cache as far as a user may. Thread-safe.
public final class AuthorizedReader implements ObjectReader {
  private final ObjectReader objects;
  private final UserInfo user;
  private final AuthorizationChain authorization;
  private final Predicate<GroupVersionResource> isExempt;

  /// @param isExempt whether the user may read a resource without a permission
  public AuthorizedReader(
      ObjectReader objects,
      UserInfo user,
      AuthorizationChain authorization,
      Predicate<GroupVersionResource> isExempt) {
    this.objects = objects;
    this.user = user;
    this.authorization = authorization;
    this.isExempt = isExempt;
  }

  @Override
  public Optional<ObjectValue> get(GroupVersionResource resource, ObjectKey key)
      throws SpiException {
    require("get", resource, key);
    return objects.get(resource, key);
  }

  @Override
  public List<ObjectValue> list(GroupVersionResource resource, String namespace)
      throws SpiException {
    require("list", resource, new ObjectKey(namespace, ""));
    return objects.list(resource, namespace);
  }

  @Override
  public Following follow(GroupVersionResource resource, Observer observer) throws SpiException {
    requireWatch(resource);
    return objects.follow(resource, observer);
  }

  @Override
  public Following followBeforeResponse(GroupVersionResource resource, Observer observer)
      throws SpiException {
    requireWatch(resource);
    return objects.followBeforeResponse(resource, observer);
  }

  /// Requires what an informer needs in Kubernetes.
  public void requireWatch(GroupVersionResource resource) throws SpiException {
    require("list", resource, new ObjectKey("", ""));
    require("watch", resource, new ObjectKey("", ""));
  }

  private void require(String verb, GroupVersionResource resource, ObjectKey key)
      throws ControllerClient.ApiFailure {
    Optional<String> refusal;
    try {
      refusal =
          authorization.refusal(
              new AccessRequest.ResourceAccess(
                  user,
                  verb,
                  resource.group(),
                  resource.version(),
                  resource.resource(),
                  "",
                  key.namespace(),
                  key.name()));
    } catch (ApiException undecided) {
      throw new ControllerClient.ApiFailure(ErrorKind.UNAVAILABLE, undecided.status());
    }
    if (refusal.isPresent() && !isExempt.test(resource)) {
      throw new ControllerClient.ApiFailure(
          ErrorKind.CALLER, Status.failure(403, "Forbidden", refusal.get()));
    }
  }
}
