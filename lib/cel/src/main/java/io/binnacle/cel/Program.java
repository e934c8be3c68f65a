package io.binnacle.cel;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelReference;
import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.MapType;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.cel.step.Evaluator;
import io.binnacle.spi.model.KubernetesVersion;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A CEL expression that has been parsed and type-checked. Immutable.
public final class Program {
  private final KubernetesVersion version;
  private final CelAbstractSyntaxTree tree;
  private final Map<String, DeclaredType> variables;

  Program(
      KubernetesVersion version, CelAbstractSyntaxTree tree, Map<String, DeclaredType> variables) {
    this.version = version;
    this.tree = tree;
    this.variables = variables;
  }

  /// Returns the runtime name of the result's type, e.g. `list(int)` or `null_type`.
  public String resultType() {
    return TypeText.runtimeName(tree.getResultType());
  }

  /// Returns the type with which to declare a variable that holds the result.
  public DeclaredType declaredResultType() {
    return toDeclaredType(tree.getResultType());
  }

  private static DeclaredType toDeclaredType(CelType type) {
    return switch (type) {
      case ListType list -> DeclaredType.ListType.unlimited(toDeclaredType(list.elemType()));
      case MapType map ->
          DeclaredType.MapType.unlimited(
              toDeclaredType(map.keyType()), toDeclaredType(map.valueType()));
      default -> simple(type.kind());
    };
  }

  private static DeclaredType simple(CelKind kind) {
    return switch (kind) {
      case ANY -> ScalarTypes.ANY;
      case BOOL -> ScalarTypes.BOOL;
      case BYTES -> ScalarTypes.BYTES;
      case DOUBLE -> ScalarTypes.DOUBLE;
      case DURATION -> ScalarTypes.DURATION;
      case INT -> ScalarTypes.INT;
      case NULL_TYPE -> new DeclaredType.SimpleType("null", 0, 4);
      case STRING -> ScalarTypes.STRING;
      case TIMESTAMP -> ScalarTypes.TIMESTAMP;
      case UINT -> new DeclaredType.SimpleType("uint", 0, 1);
      default -> ScalarTypes.DYN;
    };
  }

  /// Returns whether the expression refers to a variable.
  public boolean uses(String variable) {
    return tree.getReferenceMap().values().stream()
        .map(CelReference::name)
        .anyMatch(variable::equals);
  }

  /// A field that is read by its name, as in `variable.field` and `variable.?field`.
  public record Selection(String variable, String field) {}

  /// Returns the fields of variables that the expression reads by name.
  public Set<Selection> selections() {
    Set<Selection> found = new HashSet<>();
    for (CelExpr part : ExpressionTrees.ofKind(tree, CelExpr.ExprKind.Kind.SELECT)) {
      addSelection(found, part.select().operand(), part.select().field());
    }
    for (CelExpr part : ExpressionTrees.ofKind(tree, CelExpr.ExprKind.Kind.CALL)) {
      List<CelExpr> arguments = part.call().args();
      if (part.call().function().equals("_?._")
          && arguments.get(1).getKind() == CelExpr.ExprKind.Kind.CONSTANT) {
        addSelection(found, arguments.get(0), arguments.get(1).constant().stringValue());
      }
    }
    return HashTables.setOf(found);
  }

  private static void addSelection(Set<Selection> found, CelExpr operand, String field) {
    if (operand.getKind() == CelExpr.ExprKind.Kind.IDENT) {
      found.add(new Selection(operand.ident().name(), field));
    }
  }

  /// Estimates the highest cost of an expression in `x-kubernetes-validations`, as an unsigned
  /// number. Like upstream, assumes that every variable has the type of `self`.
  public long validationRuleCost() {
    return cost("self", Optional.empty());
  }

  /// Estimates the highest cost of a selector of devices, as an unsigned number. Only the type of
  /// `device` limits the sizes of values.
  public long deviceSelectorCost() {
    return cost("device", Optional.of("device"));
  }

  private long cost(String variable, Optional<String> onlyVariable) {
    DeclaredType root = variables.getOrDefault(variable, ScalarTypes.DYN);
    return ExpressionCostEstimator.highestCost(version, tree, new SizeEstimates(root, onlyVariable))
        .bits();
  }

  /// The result of preparing a program for evaluation.
  public sealed interface Instantiation {
    /// The program can be evaluated.
    record Ready(Evaluator evaluator) implements Instantiation {}

    /// The program has an error that the type checker does not find, such as `int('a')`.
    record Failed(String error) implements Instantiation {}
  }

  /// Prepares the program for evaluation. The evaluator does not refer to the program, which needs
  /// much more memory.
  public Instantiation instantiate() {
    try {
      return new Instantiation.Ready(Planner.plan(version, tree, variables.keySet()));
    } catch (Planner.PlanningException failure) {
      return new Instantiation.Failed(failure.text());
    }
  }

  /// Returns the error with which upstream would fail to create a program from the checked
  /// expression; empty if there is none.
  public Optional<String> instantiationError() {
    return instantiate() instanceof Instantiation.Failed(String error)
        ? Optional.of(error)
        : Optional.empty();
  }
}
