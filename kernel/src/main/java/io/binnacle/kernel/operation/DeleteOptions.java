package io.binnacle.kernel.operation;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// The options of a deletion: `meta/v1 DeleteOptions`.
///
/// @param gracePeriodSeconds the grace period
/// @param uid the uid that the object must have; empty for any
/// @param resourceVersion the version that the object must have; empty for any
/// @param orphanDependents the old form of `propagationPolicy`
/// @param propagationPolicy the propagation policy; empty for the default of the kind
/// @param dryRun whether the deletion is only checked and not carried out
record DeleteOptions(
    OptionalLong gracePeriodSeconds,
    Optional<String> uid,
    Optional<String> resourceVersion,
    Optional<Boolean> orphanDependents,
    Optional<String> propagationPolicy,
    boolean dryRun) {
  private static final GroupVersionKind KIND =
      new GroupVersionKind("meta.k8s.io", "v1", "DeleteOptions");

  /// The options in the query, which are used when there is no body.
  static DeleteOptions of(Query query) {
    return validate(
        QueryParameters.integer(query, "gracePeriodSeconds"),
        query.first("uid").filter(v -> !v.isEmpty()),
        query.first("resourceVersion").filter(v -> !v.isEmpty()),
        QueryParameters.flag(query, "orphanDependents"),
        query.first("propagationPolicy"),
        query.all("dryRun"));
  }

  /// The options in a body.
  static DeleteOptions of(ObjectValue body) {
    List<String> dryRun = new ArrayList<>();
    for (Value value : body.items("dryRun")) {
      dryRun.add(value instanceof TextValue text ? text.text() : value.toString());
    }
    Optional<Long> grace = body.integer("gracePeriodSeconds");
    return validate(
        grace.isPresent() ? OptionalLong.of(grace.get()) : OptionalLong.empty(),
        body.text("preconditions", "uid"),
        body.text("preconditions", "resourceVersion"),
        body.get("orphanDependents")
            .flatMap(v -> v instanceof BoolValue b ? Optional.of(b == BoolValue.TRUE) : none()),
        body.text("propagationPolicy"),
        dryRun);
  }

  private static Optional<Boolean> none() {
    return Optional.empty();
  }

  /// Returns the options if they are valid.
  ///
  /// @throws io.binnacle.apimachinery.error.ApiException 422 otherwise
  private static DeleteOptions validate(
      OptionalLong grace,
      Optional<String> uid,
      Optional<String> resourceVersion,
      Optional<Boolean> orphan,
      Optional<String> policy,
      List<String> dryRun) {
    List<FieldError> errors = new ArrayList<>();
    if (orphan.isPresent() && policy.isPresent()) {
      errors.add(
          FieldError.invalid(
              "propagationPolicy",
              FieldError.quote(policy.get()),
              "orphanDependents and deletionPropagation cannot be both set"));
    }
    List<String> policies = List.of("Foreground", "Background", "Orphan");
    if (policy.isPresent() && !policies.contains(policy.get())) {
      errors.add(
          FieldError.notSupported(
              "propagationPolicy",
              FieldError.quote(policy.get()),
              // Upstream lists Go's `nil`, which stands for the default policy.
              List.of("Foreground", "Background", "Orphan", "nil")));
    }
    errors.addAll(QueryParameters.dryRunErrors(dryRun));
    if (!errors.isEmpty()) {
      throw ApiErrors.invalid(KIND, "", errors);
    }
    return new DeleteOptions(grace, uid, resourceVersion, orphan, policy, !dryRun.isEmpty());
  }

  /// Whether the client chose a propagation policy, in the new or the old form.
  boolean hasPropagationPolicy() {
    return orphanDependents.isPresent() || propagationPolicy.isPresent();
  }

  DeleteOptions withGracePeriod(long seconds) {
    return new DeleteOptions(
        OptionalLong.of(seconds),
        uid,
        resourceVersion,
        orphanDependents,
        propagationPolicy,
        dryRun);
  }

  DeleteOptions withUid(String expected) {
    return new DeleteOptions(
        gracePeriodSeconds,
        Optional.of(expected),
        resourceVersion,
        orphanDependents,
        propagationPolicy,
        dryRun);
  }

  DeleteOptions withDryRun() {
    return new DeleteOptions(
        gracePeriodSeconds,
        uid,
        resourceVersion,
        orphanDependents,
        propagationPolicy,
        /* dryRun= */ true);
  }

  DeleteOptions withResourceVersion(String expected) {
    return new DeleteOptions(
        gracePeriodSeconds,
        uid,
        Optional.of(expected),
        orphanDependents,
        propagationPolicy,
        dryRun);
  }

  DeleteOptions withoutResourceVersion() {
    return new DeleteOptions(
        gracePeriodSeconds, uid, Optional.empty(), orphanDependents, propagationPolicy, dryRun);
  }

  /// The options as an object for admission.
  ObjectValue toValue() {
    ObjectValue.Builder value =
        ObjectValue.builder().put("kind", "DeleteOptions").put("apiVersion", "meta.k8s.io/v1");
    gracePeriodSeconds.ifPresent(g -> value.put("gracePeriodSeconds", g));
    ObjectValue.Builder preconditions = ObjectValue.builder();
    uid.ifPresent(u -> preconditions.put("uid", u));
    resourceVersion.ifPresent(v -> preconditions.put("resourceVersion", v));
    if (preconditions.size() > 0) {
      value.put("preconditions", preconditions.build());
    }
    orphanDependents.ifPresent(o -> value.put("orphanDependents", o));
    propagationPolicy.ifPresent(p -> value.put("propagationPolicy", p));
    if (dryRun) {
      value.put("dryRun", ListValue.of(Value.of("All")));
    }
    return value.build();
  }
}
