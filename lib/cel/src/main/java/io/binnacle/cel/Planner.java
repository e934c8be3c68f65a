package io.binnacle.cel;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelReference;
import dev.cel.common.types.CelKind;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.regex.GoPattern;
import io.binnacle.cel.library.Implementation;
import io.binnacle.cel.library.RegexLibrary;
import io.binnacle.cel.step.ActualCallCost;
import io.binnacle.cel.step.ActualCallCosts;
import io.binnacle.cel.step.Attribute;
import io.binnacle.cel.step.Call;
import io.binnacle.cel.step.Comprehension;
import io.binnacle.cel.step.Constant;
import io.binnacle.cel.step.Evaluator;
import io.binnacle.cel.step.LogicalOperator;
import io.binnacle.cel.step.Membership;
import io.binnacle.cel.step.NewList;
import io.binnacle.cel.step.NewMap;
import io.binnacle.cel.step.NewObject;
import io.binnacle.cel.step.OptionalOr;
import io.binnacle.cel.step.Overload;
import io.binnacle.cel.step.Qualifier;
import io.binnacle.cel.step.Step;
import io.binnacle.cel.value.CelBool;
import io.binnacle.cel.value.CelBytes;
import io.binnacle.cel.value.CelDouble;
import io.binnacle.cel.value.CelError;
import io.binnacle.cel.value.CelInt;
import io.binnacle.cel.value.CelList;
import io.binnacle.cel.value.CelNull;
import io.binnacle.cel.value.CelString;
import io.binnacle.cel.value.CelUint;
import io.binnacle.cel.value.CelValue;
import io.binnacle.cel.value.TypeValue;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.Bytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Compiles a checked expression to steps, as cel-go's planner does with the optimizations that
/// Kubernetes enables: constant parts are evaluated here, so that they cost nothing when the
/// expression is evaluated. Each instance compiles one expression.
final class Planner {
  private static final Set<String> CONVERSIONS =
      Set.of(
          "bool",
          "bytes",
          "double",
          "duration",
          "dyn",
          "int",
          "string",
          "timestamp",
          "type",
          "uint");

  /// The functions whose arguments cel-go does not check for their types at run time.
  private static final Set<String> WITHOUT_TYPE_CHECK =
      Set.of("contains", "endsWith", "flatten", "startsWith");

  private final KubernetesVersion version;
  private final CelAbstractSyntaxTree tree;
  private final List<String> variables;

  /// The number of slots for the values of variables so far.
  private int slotCount;

  /// Thrown when a checked expression has an error with which upstream fails to create its program,
  /// such as `int('a')`.
  static final class PlanningException extends Exception {
    private static final long serialVersionUID = 1;

    private PlanningException(String message) {
      super(message);
    }

    String text() {
      return String.valueOf(getMessage());
    }
  }

  private Planner(KubernetesVersion version, CelAbstractSyntaxTree tree, List<String> variables) {
    this.version = version;
    this.tree = tree;
    this.variables = variables;
    slotCount = variables.size();
  }

  /// Compiles an expression.
  ///
  /// @param variables the names of the declared variables
  static Evaluator plan(
      KubernetesVersion version, CelAbstractSyntaxTree tree, Set<String> variables)
      throws PlanningException {
    Planner planner = new Planner(version, tree, variables.stream().sorted().toList());
    Step root = planner.step(tree.getExpr(), Map.of());
    return new Evaluator(version, root, planner.variables, planner.slotCount);
  }

  /// Returns the step for a part of the expression.
  ///
  /// @param locals the steps that read the variables of the comprehensions around the part, by name
  private Step step(CelExpr e, Map<String, Step> locals) throws PlanningException {
    return switch (e.getKind()) {
      case CONSTANT -> new Constant(literal(e.constant()));
      case IDENT -> identifier(e, e.ident().name(), locals);
      case SELECT -> select(e, locals);
      case CALL -> call(e, locals);
      case LIST -> list(e.list(), locals);
      case MAP -> map(e.map(), locals);
      case STRUCT -> {
        List<NewObject.Field> fields = new ArrayList<>();
        for (CelExpr.CelStruct.Entry entry : e.struct().entries()) {
          Step value = step(entry.value(), locals);
          fields.add(new NewObject.Field(entry.fieldKey(), value, entry.optionalEntry()));
        }
        yield new NewObject(e.struct().messageName(), fields);
      }
      case COMPREHENSION -> fold(e.comprehension(), locals);
      case NOT_SET -> throw new IllegalStateException("an empty expression");
    };
  }

  /// Returns the value of a literal.
  static CelValue literal(CelConstant constant) {
    return switch (constant.getKind()) {
      case NULL_VALUE -> CelNull.NULL;
      case BOOLEAN_VALUE -> CelBool.of(constant.booleanValue());
      case INT64_VALUE -> new CelInt(constant.int64Value());
      case UINT64_VALUE -> new CelUint(constant.uint64Value().longValue());
      case DOUBLE_VALUE -> new CelDouble(constant.doubleValue());
      case STRING_VALUE -> new CelString(constant.stringValue());
      case BYTES_VALUE -> new CelBytes(Bytes.wrap(constant.bytesValue().toByteArray()));
      default -> throw new IllegalStateException("no literal: " + constant);
    };
  }

  private Step identifier(CelExpr e, String name, Map<String, Step> locals)
      throws PlanningException {
    if (tree.getType(e.id()).filter(type -> type.kind() == CelKind.TYPE).isPresent()) {
      if (!Environment.TYPES.containsKey(name)) {
        throw new PlanningException("reference to undefined type: " + name);
      }
      return new Constant(new TypeValue(name));
    }
    // The checker leaves the dot in `.n` where a comprehension declares `n`.
    String declared = name.startsWith(".") ? name.substring(1) : name;
    Step local = locals.get(declared);
    return Attribute.of(
        local == null ? new Attribute.Variable(variables.indexOf(declared)) : local);
  }

  private Step select(CelExpr e, Map<String, Step> locals) throws PlanningException {
    Optional<CelReference> reference = tree.getReference(e.id());
    if (reference.isPresent()) {
      return identifier(e, reference.get().name(), locals);
    }
    boolean testsOnly = e.select().testOnly();
    Step field = new Constant(new CelString(e.select().field()));
    Attribute selected =
        Attribute.of(step(e.select().operand(), locals))
            .with(new Qualifier(field, /* isOptional= */ false, testsOnly));
    return testsOnly ? new Attribute.Presence(selected) : selected;
  }

  private Step list(CelExpr.CelList list, Map<String, Step> locals) throws PlanningException {
    List<Step> elements = new ArrayList<>();
    for (CelExpr element : list.elements()) {
      elements.add(step(element, locals));
    }
    return foldConstants(elements, new NewList(elements, HashTables.setOf(list.optionalIndices())));
  }

  private Step map(CelExpr.CelMap map, Map<String, Step> locals) throws PlanningException {
    List<Step> parts = new ArrayList<>();
    List<NewMap.Entry> entries = new ArrayList<>();
    for (CelExpr.CelMap.Entry entry : map.entries()) {
      Step key = step(entry.key(), locals);
      Step value = step(entry.value(), locals);
      parts.add(key);
      parts.add(value);
      entries.add(new NewMap.Entry(key, value, entry.optionalEntry()));
    }
    return foldConstants(parts, new NewMap(entries));
  }

  /// Evaluates a step if all of its parts are constant, and returns its value as a constant;
  /// otherwise returns the step itself.
  private Step foldConstants(List<Step> parts, Step whole) {
    return parts.stream().allMatch(Constant.class::isInstance)
        ? new Constant(
            new Evaluator(version, whole, List.of(), 0)
                .evaluate(_ -> Optional.empty(), Long.MAX_VALUE)
                .value())
        : whole;
  }

  private Step fold(CelExpr.CelComprehension fold, Map<String, Step> locals)
      throws PlanningException {
    int accumulatorSlot = slotCount++;
    int firstSlot = slotCount++;
    int secondSlot = fold.iterVar2().isEmpty() ? -1 : slotCount++;
    Step accumulator =
        new Comprehension.Accumulator(accumulatorSlot, step(fold.accuInit(), locals));
    Map<String, Step> inResult = new HashMap<>(locals);
    inResult.put(fold.accuVar(), accumulator);
    Map<String, Step> inLoop = new HashMap<>(locals);
    inLoop.put(fold.iterVar(), new Attribute.Local(firstSlot));
    if (secondSlot >= 0) {
      inLoop.put(fold.iterVar2(), new Attribute.Local(secondSlot));
    }
    inLoop.put(fold.accuVar(), accumulator);
    return new Comprehension(
        step(fold.iterRange(), locals),
        accumulatorSlot,
        firstSlot,
        secondSlot,
        step(fold.loopCondition(), inLoop),
        step(fold.loopStep(), inLoop),
        step(fold.result(), inResult));
  }

  private Step call(CelExpr e, Map<String, Step> locals) throws PlanningException {
    List<Step> args = new ArrayList<>();
    if (e.call().target().isPresent()) {
      args.add(step(e.call().target().get(), locals));
    }
    for (CelExpr arg : e.call().args()) {
      args.add(step(arg, locals));
    }
    String function = e.call().function();
    String overload =
        tree.getReference(e.id())
            .map(CelReference::overloadIds)
            .filter(ids -> ids.size() == 1)
            .map(List::getFirst)
            .orElse("");
    return switch (function) {
      case "_&&_" -> new LogicalOperator(CelBool.FALSE, args.getFirst(), args.getLast());
      case "_||_" -> new LogicalOperator(CelBool.TRUE, args.getFirst(), args.getLast());
      case "_?_:_" ->
          new Attribute.Conditional(
              args.getFirst(), Attribute.of(args.get(1)), Attribute.of(args.getLast()));
      case "_[_]" -> index(args.getFirst(), args.getLast(), /* isOptional= */ false);
      case "_?._", "_[?_]" -> index(args.getFirst(), args.getLast(), /* isOptional= */ true);
      case "or" -> new OptionalOr(args.getFirst(), args.getLast(), /* unwraps= */ false);
      case "orValue" -> new OptionalOr(args.getFirst(), args.getLast(), /* unwraps= */ true);
      case "@not_strictly_false" -> new Call.NotStrictlyFalse(args.getFirst());
      case "@in" -> {
        Optional<Step> membership =
            overload.equals("in_list") && args.getLast() instanceof Constant(CelList list)
                ? Membership.of(args.getFirst(), list)
                : Optional.empty();
        yield membership.isPresent() ? membership.get() : call(function, overload, args);
      }
      default -> call(function, overload, args);
    };
  }

  private static Step index(Step from, Step key, boolean isOptional) throws PlanningException {
    Optional<String> error =
        key instanceof Constant(CelValue value) ? Qualifier.error(value) : Optional.empty();
    if (error.isPresent()) {
      throw new PlanningException(error.get());
    }
    return Attribute.of(from).with(new Qualifier(key, isOptional, /* testsPresence= */ false));
  }

  private Step call(String function, String overload, List<Step> args) throws PlanningException {
    ActualCallCost cost = ActualCallCosts.of(version, function, overload);
    if (args.size() > 1 && args.get(1) instanceof Constant(CelString(String pattern))) {
      try {
        Optional<Implementation> search = RegexLibrary.withPattern(function, pattern);
        if (search.isPresent()) {
          return Call.of(search.get(), args, cost);
        }
      } catch (GoPattern.Malformed malformed) {
        throw new PlanningException(String.valueOf(malformed.getMessage()));
      }
    }
    Call call = Call.of(implementation(function, overload), args, cost);
    return CONVERSIONS.contains(function) ? foldConversion(args, call) : call;
  }

  /// Evaluates a conversion such as `int('1')` if its argument is constant.
  private Step foldConversion(List<Step> args, Step call) throws PlanningException {
    Step result = foldConstants(args, call);
    if (result instanceof Constant(CelError(String message))) {
      throw new PlanningException(message);
    }
    return result;
  }

  private Implementation implementation(String function, String overload) {
    FunctionTable functions = FunctionTable.of(version);
    Optional<Implementation> ofAllOverloads = functions.implementation(function);
    if (ofAllOverloads.isPresent()) {
      return ofAllOverloads.get();
    }
    List<Overload> overloads = functions.implementedOverloads(function);
    return overloads.stream()
        .filter(one -> one.id().equals(overload))
        .findFirst()
        .map(
            one ->
                WITHOUT_TYPE_CHECK.contains(function)
                    ? one.implementation()
                    : one.withTypeCheck(function))
        .orElseGet(() -> Overload.anyOf(function, overloads));
  }
}
