package io.binnacle.apimachinery.selector;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.spi.authorization.SelectorRequirements;
import io.binnacle.spi.authorization.SelectorRequirements.Operator;
import io.binnacle.spi.authorization.SelectorRequirements.Requirement;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Reads selectors for authorization. Leaves out requirements that cannot be parsed. The request
/// then counts as one for more objects, so that nothing is allowed by mistake.
public final class SelectorReader {
  private SelectorReader() {}

  /// Reads the query parameters of a request for a collection.
  public static SelectorRequirements read(
      Optional<String> fieldSelector, Optional<String> labelSelector) {
    return fieldSelector.isEmpty() && labelSelector.isEmpty()
        ? SelectorRequirements.none()
        : new SelectorRequirements(
            fieldSelector.flatMap(SelectorReader::fields).orElse(List.of()),
            labelSelector.flatMap(SelectorReader::labels).orElse(List.of()));
  }

  /// Returns the requirements of a field selector; empty if it is malformed.
  public static Optional<List<Requirement>> fields(String selector) {
    try {
      return Optional.of(
          FieldSelector.parse(selector).requirements().stream()
              .map(
                  term ->
                      new Requirement(
                          term.field(),
                          term.equal() ? Operator.IN : Operator.NOT_IN,
                          List.of(term.value())))
              .toList());
    } catch (ApiException malformed) {
      return Optional.empty();
    }
  }

  /// Returns the requirements of a label selector; empty if it is malformed.
  public static Optional<List<Requirement>> labels(String selector) {
    try {
      return Optional.of(
          LabelSelector.parse(selector).requirements().stream()
              .flatMap(requirement -> label(requirement).stream())
              .toList());
    } catch (ApiException malformed) {
      return Optional.empty();
    }
  }

  private static Optional<Requirement> label(LabelRequirement requirement) {
    Optional<Operator> operator =
        switch (requirement.operator()) {
          case IN, EQUALS, DOUBLE_EQUALS -> Optional.of(Operator.IN);
          case NOT_IN, NOT_EQUALS -> Optional.of(Operator.NOT_IN);
          case EXISTS -> Optional.of(Operator.EXISTS);
          case DOES_NOT_EXIST -> Optional.of(Operator.DOES_NOT_EXIST);
          // The API of access reviews has no such operators.
          case GREATER, LESS -> Optional.empty();
        };
    return operator.map(
        parsedOperator -> new Requirement(requirement.key(), parsedOperator, requirement.values()));
  }

  /// The selectors of an access review.
  ///
  /// @param errors what was left out, in kube-apiserver's words
  public record ReviewSelectors(SelectorRequirements requirements, List<String> errors) {}

  /// Reads the selectors of an access review.
  ///
  /// @param attributes the review's `resourceAttributes`
  public static ReviewSelectors ofReview(ObjectValue attributes) {
    List<String> errors = new ArrayList<>();
    SelectorRequirements requirements =
        new SelectorRequirements(
            read(attributes, /* isFieldSelector= */ true, errors),
            read(attributes, /* isFieldSelector= */ false, errors));
    return new ReviewSelectors(requirements, errors);
  }

  private static List<Requirement> read(
      ObjectValue attributes, boolean isFieldSelector, List<String> errors) {
    String name = isFieldSelector ? "fieldSelector" : "labelSelector";
    Optional<ObjectValue> selector = attributes.object(name);
    if (selector.isEmpty()) {
      return List.of();
    }
    List<Value> listed = selector.get().items("requirements");
    List<Requirement> found;
    boolean complete;
    if (listed.isEmpty()) {
      String raw = selector.get().text("rawSelector").orElse("");
      Optional<List<Requirement>> parsed = isFieldSelector ? fields(raw) : labels(raw);
      found = parsed.orElse(List.of());
      complete = parsed.isPresent();
    } else {
      found = listed.stream().flatMap(item -> requirement(item, isFieldSelector).stream()).toList();
      complete = found.size() == listed.size();
    }
    if (!complete) {
      errors.add(
          "spec.resourceAttributes."
              + name
              + (found.isEmpty() ? "" : " partially")
              + " ignored due to parse error");
    }
    return found;
  }

  private static Optional<Requirement> requirement(Value item, boolean isFieldSelector) {
    if (!(item instanceof ObjectValue requirement)) {
      return Optional.empty();
    }
    String key = requirement.text("key").orElse("");
    List<String> values =
        requirement.items("values").stream()
            .map(value -> value instanceof TextValue text ? text.text() : "")
            .toList();
    boolean usable =
        isFieldSelector
            ? values.size() == 1
            : NameRules.labelKey(key).isEmpty()
                && values.stream().allMatch(value -> NameRules.labelValue(value).isEmpty());
    Optional<Operator> operator =
        switch (requirement.text("operator").orElse("")) {
          case "In" -> values.isEmpty() ? Optional.empty() : Optional.of(Operator.IN);
          case "NotIn" -> values.isEmpty() ? Optional.empty() : Optional.of(Operator.NOT_IN);
          case "Exists" -> values.isEmpty() ? Optional.of(Operator.EXISTS) : Optional.empty();
          case "DoesNotExist" ->
              values.isEmpty() ? Optional.of(Operator.DOES_NOT_EXIST) : Optional.empty();
          default -> Optional.empty();
        };
    return operator
        .filter(_ -> usable)
        .map(parsedOperator -> new Requirement(key, parsedOperator, values));
  }
}
