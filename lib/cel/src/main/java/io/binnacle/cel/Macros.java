package io.binnacle.cel;

import com.google.common.collect.ImmutableList;
import dev.cel.common.CelIssue;
import dev.cel.common.ast.CelExpr;
import dev.cel.parser.CelMacro;
import dev.cel.parser.CelMacroExprFactory;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The macros of CEL, such as `has`, `all` and `cel.bind`. They expand to the same expressions as
/// in cel-go, since costs are estimated for the expanded expressions, and report the same errors.
final class Macros {
  private static final String UNUSED = "#unused";
  private static final String SORT_INPUT = "@__sortBy_input__";
  private static final String SIMPLE_NAME = "argument must be a simple name";
  private static final String IDENTIFIER = "argument is not an identifier";
  private static final Set<CelExpr.ExprKind.Kind> SORTABLE =
      Set.of(
          CelExpr.ExprKind.Kind.LIST,
          CelExpr.ExprKind.Kind.SELECT,
          CelExpr.ExprKind.Kind.IDENT,
          CelExpr.ExprKind.Kind.COMPREHENSION,
          CelExpr.ExprKind.Kind.CALL);

  /// The macros that every expression can use.
  static final List<CelMacro> ALL =
      List.of(
          CelMacro.newGlobalMacro("has", 1, Macros::has),
          quantifier("all", 2, Macros::all),
          quantifier("exists", 2, Macros::exists),
          quantifier("exists_one", 2, Macros::existsOne),
          CelMacro.newReceiverMacro("map", 2, Macros::map),
          CelMacro.newReceiverMacro("map", 3, Macros::map),
          CelMacro.newReceiverMacro("filter", 2, Macros::filter),
          CelMacro.newReceiverMacro("optMap", 2, (f, t, a) -> optMap(f, t, a, "optMap")),
          CelMacro.newReceiverMacro("optFlatMap", 2, (f, t, a) -> optMap(f, t, a, "optFlatMap")),
          quantifier("all", 3, Macros::all),
          quantifier("exists", 3, Macros::exists),
          quantifier("existsOne", 3, Macros::existsOne),
          quantifier("exists_one", 3, Macros::existsOne),
          CelMacro.newReceiverMacro("transformList", 3, Macros::transformList),
          CelMacro.newReceiverMacro("transformList", 4, Macros::transformList),
          CelMacro.newReceiverMacro("transformMap", 3, Macros::transformMap),
          CelMacro.newReceiverMacro("transformMap", 4, Macros::transformMap),
          CelMacro.newReceiverMacro("transformMapEntry", 3, Macros::transformMapEntry),
          CelMacro.newReceiverMacro("transformMapEntry", 4, Macros::transformMapEntry),
          CelMacro.newReceiverMacro("sortBy", 2, Macros::sortBy));

  /// The macro `cel.bind`, which only CEL selectors for devices can use.
  static final CelMacro BIND = CelMacro.newReceiverMacro("bind", 3, Macros::bind);

  private Macros() {}

  /// The parts of a comprehension, except for its variables.
  private record Fold(CelExpr start, CelExpr condition, CelExpr step, CelExpr result) {}

  /// Makes the comprehension of a macro that tests elements, such as `all`.
  @FunctionalInterface
  private interface Quantifier {
    Fold fold(CelMacroExprFactory f, CelExpr predicate);
  }

  @SuppressWarnings("Immutable")
  private static CelMacro quantifier(String name, int arguments, Quantifier quantifier) {
    return CelMacro.newReceiverMacro(
        name,
        arguments,
        (f, target, args) -> {
          Optional<CelExpr> error = checkNames(f, args.subList(0, arguments - 1), SIMPLE_NAME);
          if (error.isPresent()) {
            return error;
          }
          return comprehension(f, target, args, arguments - 1, quantifier.fold(f, args.getLast()));
        });
  }

  /// Makes a comprehension over the receiver of a macro.
  ///
  /// @param variables how many of the first arguments are variables: one for the element, or two
  ///   for a key and a value
  private static Optional<CelExpr> comprehension(
      CelMacroExprFactory f, CelExpr target, List<CelExpr> args, int variables, Fold fold) {
    String first = args.getFirst().ident().name();
    String accumulator = f.getAccumulatorVarName();
    return Optional.of(
        variables == 1
            ? f.fold(first, target, accumulator, fold.start, fold.condition, fold.step, fold.result)
            : f.fold(
                first,
                args.get(1).ident().name(),
                target,
                accumulator,
                fold.start,
                fold.condition,
                fold.step,
                fold.result));
  }

  /// Returns an error if the arguments are not valid names of variables; empty if they are.
  private static Optional<CelExpr> checkNames(
      CelMacroExprFactory f, List<CelExpr> arguments, String message) {
    for (CelExpr argument : arguments) {
      if (argument.getKind() != CelExpr.ExprKind.Kind.IDENT) {
        return error(f, argument, message);
      }
    }
    if (arguments.size() == 2 && name(arguments.getFirst()).equals(name(arguments.getLast()))) {
      return error(
          f, arguments.getLast(), "duplicate variable name: " + name(arguments.getFirst()));
    }
    for (CelExpr argument : arguments) {
      if (Set.of(f.getAccumulatorVarName(), "__result__").contains(name(argument))) {
        return error(f, argument, "iteration variable overwrites accumulator variable");
      }
    }
    return Optional.empty();
  }

  private static String name(CelExpr identifier) {
    return identifier.ident().name();
  }

  private static Optional<CelExpr> error(CelMacroExprFactory f, CelExpr at, String message) {
    return Optional.of(f.reportError(CelIssue.formatError(f.getSourceLocation(at), message)));
  }

  private static CelExpr accumulator(CelMacroExprFactory f) {
    return f.newIdentifier(f.getAccumulatorVarName());
  }

  private static Optional<CelExpr> has(
      CelMacroExprFactory f, CelExpr target, ImmutableList<CelExpr> args) {
    CelExpr part = args.getFirst();
    if (part.getKind() != CelExpr.ExprKind.Kind.SELECT) {
      return error(f, part, "invalid argument to has() macro");
    }
    return Optional.of(f.newSelect(part.select().operand(), part.select().field(), true));
  }

  private static Fold all(CelMacroExprFactory f, CelExpr predicate) {
    return new Fold(
        f.newBoolLiteral(true),
        f.newGlobalCall("@not_strictly_false", accumulator(f)),
        f.newGlobalCall("_&&_", accumulator(f), predicate),
        accumulator(f));
  }

  private static Fold exists(CelMacroExprFactory f, CelExpr predicate) {
    return new Fold(
        f.newBoolLiteral(false),
        f.newGlobalCall("@not_strictly_false", f.newGlobalCall("!_", accumulator(f))),
        f.newGlobalCall("_||_", accumulator(f), predicate),
        accumulator(f));
  }

  private static Fold existsOne(CelMacroExprFactory f, CelExpr predicate) {
    return new Fold(
        f.newIntLiteral(0),
        f.newBoolLiteral(true),
        f.newGlobalCall(
            "_?_:_",
            predicate,
            f.newGlobalCall("_+_", accumulator(f), f.newIntLiteral(1)),
            accumulator(f)),
        f.newGlobalCall("_==_", accumulator(f), f.newIntLiteral(1)));
  }

  /// Makes a comprehension that collects elements or entries.
  ///
  /// @param start the empty list or map
  /// @param next the accumulator with one more element or entry
  /// @param predicate which elements to collect; empty for all
  private static Fold accumulate(
      CelMacroExprFactory f, CelExpr start, CelExpr next, Optional<CelExpr> predicate) {
    CelExpr step =
        predicate.map(p -> f.newGlobalCall("_?_:_", p, next, accumulator(f))).orElse(next);
    return new Fold(start, f.newBoolLiteral(true), step, accumulator(f));
  }

  private static CelExpr append(CelMacroExprFactory f, CelExpr element) {
    return f.newGlobalCall("_+_", accumulator(f), f.newList(element));
  }

  private static Optional<CelExpr> map(
      CelMacroExprFactory f, CelExpr target, ImmutableList<CelExpr> args) {
    Optional<CelExpr> error = checkNames(f, args.subList(0, 1), IDENTIFIER);
    if (error.isPresent()) {
      return error;
    }
    Optional<CelExpr> predicate = args.size() == 3 ? Optional.of(args.get(1)) : Optional.empty();
    return comprehension(
        f, target, args, 1, accumulate(f, f.newList(), append(f, args.getLast()), predicate));
  }

  private static Optional<CelExpr> filter(
      CelMacroExprFactory f, CelExpr target, ImmutableList<CelExpr> args) {
    Optional<CelExpr> error = checkNames(f, args.subList(0, 1), IDENTIFIER);
    if (error.isPresent()) {
      return error;
    }
    CelExpr next = append(f, args.getFirst());
    return comprehension(
        f, target, args, 1, accumulate(f, f.newList(), next, Optional.of(args.getLast())));
  }

  private static Optional<CelExpr> transformList(
      CelMacroExprFactory f, CelExpr target, ImmutableList<CelExpr> args) {
    return transform(f, target, args, f.newList(), append(f, args.getLast()));
  }

  private static Optional<CelExpr> transformMap(
      CelMacroExprFactory f, CelExpr target, ImmutableList<CelExpr> args) {
    CelExpr key =
        args.getFirst().getKind() == CelExpr.ExprKind.Kind.IDENT
            ? f.newIdentifier(name(args.getFirst()))
            : args.getFirst();
    return transform(
        f,
        target,
        args,
        f.newMap(),
        f.newGlobalCall("cel.@mapInsert", accumulator(f), key, args.getLast()));
  }

  private static Optional<CelExpr> transformMapEntry(
      CelMacroExprFactory f, CelExpr target, ImmutableList<CelExpr> args) {
    return transform(
        f,
        target,
        args,
        f.newMap(),
        f.newGlobalCall("cel.@mapInsert", accumulator(f), args.getLast()));
  }

  private static Optional<CelExpr> transform(
      CelMacroExprFactory f, CelExpr target, List<CelExpr> args, CelExpr start, CelExpr next) {
    Optional<CelExpr> error = checkNames(f, args.subList(0, 2), SIMPLE_NAME);
    if (error.isPresent()) {
      return error;
    }
    Optional<CelExpr> predicate = args.size() == 4 ? Optional.of(args.get(2)) : Optional.empty();
    return comprehension(f, target, args, 2, accumulate(f, start, next, predicate));
  }

  /// Binds a name to a value by a comprehension over an empty list.
  private static CelExpr binding(CelMacroExprFactory f, String name, CelExpr value, CelExpr body) {
    return f.fold(
        UNUSED, f.newList(), name, value, f.newBoolLiteral(false), f.newIdentifier(name), body);
  }

  /// Expands `optMap` and `optFlatMap`.
  private static Optional<CelExpr> optMap(
      CelMacroExprFactory f, CelExpr target, List<CelExpr> args, String macro) {
    CelExpr variable = args.getFirst();
    if (variable.getKind() != CelExpr.ExprKind.Kind.IDENT) {
      return error(f, variable, macro + "() variable name must be a simple identifier");
    }
    CelExpr value = f.newReceiverCall("value", f.copy(target));
    CelExpr mapped = binding(f, name(variable), value, args.getLast());
    return Optional.of(
        f.newGlobalCall(
            "_?_:_",
            f.newReceiverCall("hasValue", target),
            macro.equals("optMap") ? f.newGlobalCall("optional.of", mapped) : mapped,
            f.newGlobalCall("optional.none")));
  }

  private static Optional<CelExpr> sortBy(
      CelMacroExprFactory f, CelExpr target, ImmutableList<CelExpr> args) {
    if (!SORTABLE.contains(target.getKind())) {
      return error(
          f,
          target,
          "sortBy can only be applied to a list, identifier, comprehension, call or select"
              + " expression");
    }
    Optional<CelExpr> error = checkNames(f, args.subList(0, 1), IDENTIFIER);
    if (error.isPresent()) {
      return error;
    }
    CelExpr keys = map(f, f.newIdentifier(SORT_INPUT), args).orElseThrow();
    CelExpr sorted = f.newReceiverCall("@sortByAssociatedKeys", f.newIdentifier(SORT_INPUT), keys);
    return Optional.of(binding(f, SORT_INPUT, target, sorted));
  }

  private static Optional<CelExpr> bind(
      CelMacroExprFactory f, CelExpr target, ImmutableList<CelExpr> args) {
    if (target.getKind() != CelExpr.ExprKind.Kind.IDENT || !name(target).equals("cel")) {
      return Optional.empty();
    }
    CelExpr variable = args.getFirst();
    if (variable.getKind() != CelExpr.ExprKind.Kind.IDENT) {
      return error(f, variable, "cel.bind() variable names must be simple identifiers");
    }
    return Optional.of(binding(f, name(variable), args.get(1), args.getLast()));
  }
}
