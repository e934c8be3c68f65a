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
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/// The options of a deletion: `meta/v1 DeleteOptions`.
///
/// @param gracePeriodSeconds the grace period
/// @param uid the uid that the object must have; empty for any
/// @param resourceVersion the version that the object must have; empty for any
/// @param orphanDependents the old form of `propagationPolicy`
/// @param propagationPolicy the propagation policy; empty for the default of the kind
/// @param dryRun whether the deletion is only checked and not carried out
/// @param ignoreReadError whether to delete an object that cannot be decrypted
public record DeleteOptions(
    OptionalLong gracePeriodSeconds,
    Optional<String> uid,
    Optional<String> resourceVersion,
    Optional<Boolean> orphanDependents,
    Optional<String> propagationPolicy,
    boolean dryRun,
    boolean ignoreReadError) {
  public static final String IGNORE_READ_ERROR = "ignoreStoreReadErrorWithClusterBreakingPotential";

  private static final GroupVersionKind KIND =
      new GroupVersionKind("meta.k8s.io", "v1", "DeleteOptions");

  /// The options in the query, which are used when there is no body.
  public static DeleteOptions of(Query query, Set<EngineOption> engine) {
    return validate(
        QueryParameters.integer(query, "gracePeriodSeconds"),
        query.first("uid").filter(v -> !v.isEmpty()),
        query.first("resourceVersion").filter(v -> !v.isEmpty()),
        QueryParameters.flag(query, "orphanDependents"),
        query.first("propagationPolicy"),
        query.all("dryRun"),
        QueryParameters.flag(query, IGNORE_READ_ERROR).orElse(false),
        engine);
  }

  /// The options in a body.
  public static DeleteOptions of(ObjectValue body) {
    return of(body, Set.of());
  }

  public static DeleteOptions of(ObjectValue body, Set<EngineOption> engine) {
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
            .filter(BoolValue.class::isInstance)
            .map(BoolValue.TRUE::equals),
        body.text("propagationPolicy"),
        dryRun,
        body.flag(IGNORE_READ_ERROR),
        engine);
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
      List<String> dryRun,
      boolean isUnsafe,
      Set<EngineOption> engine) {
    boolean ignoreReadError = isUnsafe && !engine.contains(EngineOption.IGNORES_UNSAFE_DELETION);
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
    DeleteOptions options =
        new DeleteOptions(
            grace, uid, resourceVersion, orphan, policy, !dryRun.isEmpty(), ignoreReadError);
    if (ignoreReadError) {
      for (String field : options.fieldsThatNeedTheObject(engine)) {
        errors.add(ignoreReadErrorIsInvalid("cannot be set together with ." + field));
      }
    }
    if (!errors.isEmpty()) {
      throw ApiErrors.invalid(KIND, "", errors);
    }
    return options;
  }

  private List<String> fieldsThatNeedTheObject(Set<EngineOption> engine) {
    return Stream.of(
            Map.entry("dryRun", dryRun && !engine.contains(EngineOption.DRY_RUNS_UNSAFE_DELETION)),
            Map.entry("propagationPolicy", propagationPolicy.isPresent()),
            Map.entry("orphanDependents", orphanDependents.isPresent()),
            Map.entry("gracePeriodSeconds", gracePeriodSeconds.isPresent()),
            Map.entry("preconditions", uid.isPresent() || resourceVersion.isPresent()))
        .filter(Map.Entry::getValue)
        .map(Map.Entry::getKey)
        .toList();
  }

  public static FieldError ignoreReadErrorIsInvalid(String why) {
    return FieldError.invalid(IGNORE_READ_ERROR, "true", why);
  }

  /// @throws io.binnacle.apimachinery.error.ApiException 422 if the options are for one object only
  public void requireValidForCollection() {
    if (ignoreReadError) {
      throw ApiErrors.invalid(
          KIND,
          "",
          List.of(
              ignoreReadErrorIsInvalid(
                  "is not allowed with DELETECOLLECTION, try again after removing the option")));
    }
  }

  /// Whether the client chose a propagation policy, in the new or the old form.
  public boolean hasPropagationPolicy() {
    return orphanDependents.isPresent() || propagationPolicy.isPresent();
  }

  public DeleteOptions withUid(String expected) {
    return new DeleteOptions(
        gracePeriodSeconds,
        Optional.of(expected),
        resourceVersion,
        orphanDependents,
        propagationPolicy,
        dryRun,
        ignoreReadError);
  }

  public DeleteOptions withGracePeriod(long seconds) {
    return new DeleteOptions(
        OptionalLong.of(seconds),
        uid,
        resourceVersion,
        orphanDependents,
        propagationPolicy,
        dryRun,
        ignoreReadError);
  }

  /// Returns the options with a grace period of one second in place of a negative one, as upstream.
  public DeleteOptions withoutNegativeGracePeriod() {
    return gracePeriodSeconds.orElse(0) < 0 ? withGracePeriod(1) : this;
  }

  /// The options as an object for admission.
  public ObjectValue toValue() {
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
