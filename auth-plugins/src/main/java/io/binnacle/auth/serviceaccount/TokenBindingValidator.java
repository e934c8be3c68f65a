package io.binnacle.auth.serviceaccount;

import io.binnacle.apimachinery.table.HumanDuration;
import io.binnacle.auth.InvalidTokenException;
import io.binnacle.auth.serviceaccount.TokenClaims.Reference;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;

/// Checks that the objects that a token is bound to still exist, with the same UID. Thread-safe.
final class TokenBindingValidator {
  private static final GroupVersionResource ACCOUNTS = GroupVersionResource.core("serviceaccounts");
  private static final GroupVersionResource PODS = GroupVersionResource.core("pods");
  private static final GroupVersionResource SECRETS = GroupVersionResource.core("secrets");
  private static final GroupVersionResource NODES = GroupVersionResource.core("nodes");
  private static final String INVALIDATED = "service account token has been invalidated";

  /// How long a deleted object is still accepted, because clocks differ.
  private static final Duration LEEWAY = Duration.ofMinutes(1);

  private final ObjectReader objects;
  private final Clock clock;

  TokenBindingValidator(ObjectReader objects, Clock clock) {
    this.objects = objects;
    this.clock = clock;
  }

  /// @throws InvalidTokenException naming the object that is missing or has another UID
  void check(TokenClaims claims) throws InvalidTokenException, SpiException {
    checkAccount(claims);
    if (claims.secret().isPresent()) {
      checkBoundObject(SECRETS, claims.namespace(), claims.secret().get(), "secret");
    }
    if (claims.pod().isPresent()) {
      checkBoundObject(PODS, claims.namespace(), claims.pod().get(), "pod");
    } else if (claims.node().isPresent()) {
      checkBoundObject(NODES, "", claims.node().get(), "node");
    }
  }

  private void checkAccount(TokenClaims claims) throws InvalidTokenException, SpiException {
    String name = claims.account().name();
    Optional<ObjectValue> found = objects.get(ACCOUNTS, new ObjectKey(claims.namespace(), name));
    if (found.isEmpty()) {
      throw new InvalidTokenException("serviceaccounts \"" + name + "\" not found");
    }
    String uid = found.get().text("metadata", "uid").orElse("");
    if (!uid.equals(claims.account().uid())) {
      throw new InvalidTokenException(
          "service account UID ("
              + uid
              + ") does not match claim ("
              + claims.account().uid()
              + ")");
    }
    if (isDeleted(found.get())) {
      throw new InvalidTokenException(
          "service account " + claims.namespace() + "/" + name + " has been deleted");
    }
  }

  private void checkBoundObject(
      GroupVersionResource resource, String namespace, Reference reference, String kind)
      throws InvalidTokenException, SpiException {
    Optional<ObjectValue> found = objects.get(resource, new ObjectKey(namespace, reference.name()));
    if (found.isEmpty() || isDeleted(found.get())) {
      throw new InvalidTokenException(INVALIDATED);
    }
    String uid = found.get().text("metadata", "uid").orElse("");
    if (!uid.equals(reference.uid())) {
      throw new InvalidTokenException(
          kind
              + " UID ("
              + uid
              + ") does not match service account "
              + kind
              + " ref claim ("
              + reference.uid()
              + ")");
    }
  }

  private boolean isDeleted(ObjectValue object) {
    return object
        .text("metadata", "deletionTimestamp")
        .flatMap(HumanDuration::parseTimestamp)
        .filter(deleted -> deleted.isBefore(clock.instant().minus(LEEWAY)))
        .isPresent();
  }
}
