package io.binnacle.servertests.amplification;

import io.binnacle.spi.value.ObjectValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// Grows one or two fields of an object. Warnings and controllers see only valid objects, so the
/// probe asks the server which sample and which differences between items are valid.
///
/// @param validity the server's responses so far, shared by the probes of an endpoint
record ObjectProbe(Endpoint endpoint, List<Growth> growths, Map<ObjectValue, Boolean> validity)
    implements Probe {
  /// Too large for a weight or a percentage, which therefore stay equal.
  private static final int TRIAL_INDEX = 5_000;

  @Override
  public String name() {
    return endpoint.kind().apiVersion()
        + "/"
        + endpoint.kind().kind()
        + "/"
        + growths.stream().map(Growth::toString).collect(Collectors.joining(","));
  }

  @Override
  public Optional<IntFunction<Scenario>> prepare(SweptCluster cluster) {
    ObjectValue start =
        validStart(cluster).orElseGet(() -> withFields(endpoint.samples().getFirst()));
    List<Predicate<String>> varying =
        growths.stream().map(growth -> varying(cluster, start, growth.site())).toList();
    if (growths.getFirst().style() == Growth.Style.RENAMED
        && varying.stream().allMatch(varies -> varies.test(".name"))
        && areSiblings()) {
      return Optional.empty();
    }
    return Optional.of(
        size -> {
          ObjectValue object = start;
          for (int i = 0; i < growths.size(); i++) {
            object = growths.get(i).apply(object, size, varying.get(i));
          }
          return endpoint.lifeOf(object);
        });
  }

  @Override
  public boolean growsText() {
    return !Set.of(Growth.Style.EQUAL, Growth.Style.DISTINCT, Growth.Style.RENAMED)
        .contains(growths.getFirst().style());
  }

  private boolean areSiblings() {
    return growths.getFirst().site().parent().equals(growths.getLast().site().parent());
  }

  /// Returns a valid object that has the fields, before they grow.
  private Optional<ObjectValue> validStart(SweptCluster cluster) {
    return endpoint.samples().stream()
        .map(this::withFields)
        .filter(object -> isValid(cluster, object))
        .findFirst();
  }

  private ObjectValue withFields(ObjectValue sample) {
    ObjectValue object = sample;
    for (Growth growth : growths) {
      object = growth.site().edit(object, UnaryOperator.identity());
    }
    return object;
  }

  private Predicate<String> varying(SweptCluster cluster, ObjectValue start, Site site) {
    if (!site.isList() || site.hasText() || !isValid(cluster, start)) {
      return _ -> true;
    }
    Map<String, Boolean> byMember = new HashMap<>();
    return member ->
        byMember.computeIfAbsent(
            member,
            _ ->
                isValid(
                    cluster,
                    site.editElement(
                        start, item -> DistinctValues.of(item, TRIAL_INDEX, member::equals))));
  }

  private boolean isValid(SweptCluster cluster, ObjectValue object) {
    return validity.computeIfAbsent(
        object, _ -> cluster.rejectionOf(endpoint.validationOf(object)).isEmpty());
  }
}
