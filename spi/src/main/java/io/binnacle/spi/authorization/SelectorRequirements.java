package io.binnacle.spi.authorization;

import java.util.List;

/// What the field and label selectors of a `list`, `watch` or `deletecollection` require of the
/// objects. An object must meet every requirement. A selector that cannot be parsed has no
/// requirements here: the request is then authorized as if it were for all objects.
///
/// An authorizer that lets a node list its own pods:
///
/// ```java
/// boolean own = access.selectors().requireField("spec.nodeName", node);
/// ```
///
/// @param fields the requirements of the field selector, each with one value
/// @param labels the requirements of the label selector
public record SelectorRequirements(List<Requirement> fields, List<Requirement> labels) {
  private static final SelectorRequirements NONE = new SelectorRequirements(List.of(), List.of());

  public SelectorRequirements {
    fields = List.copyOf(fields);
    labels = List.copyOf(labels);
  }

  /// How a value is compared with those of the requirement.
  public enum Operator {
    IN,
    NOT_IN,
    EXISTS,
    DOES_NOT_EXIST
  }

  /// A single requirement.
  ///
  /// @param key the path of a field, such as `metadata.name`, or the key of a label
  /// @param values the values to compare with; none for [Operator#EXISTS] and
  ///   [Operator#DOES_NOT_EXIST]
  public record Requirement(String key, Operator operator, List<String> values) {
    public Requirement {
      values = List.copyOf(values);
    }
  }

  /// For requests without selectors.
  public static SelectorRequirements none() {
    return NONE;
  }

  /// Whether only objects are selected whose field has exactly this value.
  public boolean requireField(String field, String value) {
    return fields.contains(new Requirement(field, Operator.IN, List.of(value)));
  }
}
