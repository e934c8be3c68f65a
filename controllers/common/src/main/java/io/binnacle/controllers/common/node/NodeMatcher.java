package io.binnacle.controllers.common.node;

import io.binnacle.apimachinery.error.GoInteger;
import io.binnacle.views.core.v1.NodeSelector;
import io.binnacle.views.core.v1.NodeSelectorRequirement;
import io.binnacle.views.core.v1.NodeSelectorTerm;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A parsed `NodeSelector`: selects the nodes that match one of its terms.
public record NodeMatcher(List<Term> terms) {

  /// A set of requirements that a node must all meet.
  public record Term(List<Requirement> labels, List<Requirement> fields) {

    /// A term without requirements selects nothing.
    public static Term of(NodeSelectorTerm term) {
      return new Term(requirements(term.matchExpressions()), requirements(term.matchFields()));
    }

    private static List<Requirement> requirements(List<NodeSelectorRequirement> all) {
      return all.stream()
          .map(one -> new Requirement(one.key(), one.operator(), List.copyOf(one.values())))
          .toList();
    }

    boolean isEmpty() {
      return labels.isEmpty() && fields.isEmpty();
    }

    private boolean selectsByLabels(ParsedNode node) {
      for (Requirement requirement : labels) {
        if (!requirement.isMetBy(node.labels().find(requirement.key()))) {
          return false;
        }
      }
      return !isEmpty();
    }

    public boolean selects(ParsedNode node) {
      for (Requirement requirement : fields) {
        if (!requirement.isMetBy(requirement.fieldOf(node))) {
          return false;
        }
      }
      return selectsByLabels(node);
    }

    /// Returns the names of the only nodes that the term can select; empty if it names none.
    Optional<Set<String>> nodeNames() {
      return fields.stream()
          .filter(field -> field.operator().equals("In") && field.key().equals(Requirement.NAME))
          .map(field -> (Set<String>) new HashSet<>(field.values()))
          .reduce(
              (names, more) -> {
                names.retainAll(more);
                return names;
              });
    }
  }

  /// What a label or a field of a node must be.
  record Requirement(String key, String operator, List<String> values) {
    private static final String NAME = "metadata.name";

    boolean isMetBy(Optional<String> value) {
      return switch (operator) {
        case "In" -> value.filter(values::contains).isPresent();
        case "NotIn" -> value.filter(values::contains).isEmpty();
        case "Exists" -> value.isPresent();
        case "DoesNotExist" -> value.isEmpty();
        case "Gt" -> compare(value).filter(order -> order > 0).isPresent();
        case "Lt" -> compare(value).filter(order -> order < 0).isPresent();
        default -> false;
      };
    }

    private Optional<Integer> compare(Optional<String> value) {
      Optional<Long> bound =
          values.size() == 1 ? GoInteger.parse(values.getFirst()) : Optional.empty();
      return value.flatMap(GoInteger::parse).flatMap(number -> bound.map(number::compareTo));
    }

    private Optional<String> fieldOf(ParsedNode node) {
      return key.equals(NAME) ? Optional.of(node.name()) : Optional.of("");
    }
  }

  public static NodeMatcher of(NodeSelector selector) {
    return new NodeMatcher(selector.nodeSelectorTerms().stream().map(Term::of).toList());
  }

  public boolean selects(ParsedNode node) {
    for (Term term : terms) {
      if (term.selects(node)) {
        return true;
      }
    }
    return false;
  }

  /// As [#selects], but every requirement on a field counts as met.
  public boolean selectsByLabels(ParsedNode node) {
    return terms.stream().anyMatch(term -> term.selectsByLabels(node));
  }

  /// Returns the names of the only nodes that can be selected; empty if it depends on labels.
  public Optional<Set<String>> nodeNames() {
    Set<String> names = new HashSet<>();
    for (Term term : terms) {
      Optional<Set<String>> ofTerm = term.nodeNames();
      if (ofTerm.isEmpty()) {
        return Optional.empty();
      }
      names.addAll(ofTerm.get());
    }
    return terms.isEmpty() ? Optional.empty() : Optional.of(names);
  }
}
