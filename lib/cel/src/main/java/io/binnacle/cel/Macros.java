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
          loop("all", 2, /* variables= */ 1, SIMPLE_NAME, Macros::all),
          loop("exists", 2, /* variables= */ 1, SIMPLE_NAME, Macros::exists),
          loop("exists_one", 2, /* variables= */ 1, SIMPLE_NAME, Macros::existsOne),
          loop("map", 2, /* variables= */ 1, IDENTIFIER, Macros::map),
          loop("map", 3, /* variables= */ 1, IDENTIFIER, Macros::map),
          loop("filter", 2, /* variables= */ 1, IDENTIFIER, Macros::filter),
          CelMacro.newReceiverMacro("optMap", 2, (f, t, a) -> optMap(f, t, a, "optMap")),
          CelMacro.newReceiverMacro("optFlatMap", 2, (f, t, a) -> optMap(f, t, a, "optFlatMap")),
          loop("all", 3, /* variables= */ 2, SIMPLE_NAME, Macros::all),
          loop("exists", 3, /* variables= */ 2, SIMPLE_NAME, Macros::exists),
          loop("existsOne", 3, /* variables= */ 2, SIMPLE_NAME, Macros::existsOne),
          loop("exists_one", 3, /* variables= */ 2, SIMPLE_NAME, Macros::existsOne),
          loop("transformList", 3, /* variables= */ 2, SIMPLE_NAME, Macros::map),
          loop("transformList", 4, /* variables= */ 2, SIMPLE_NAME, Macros::map),
          loop("transformMap", 3, /* variables= */ 2, SIMPLE_NAME, Macros::transformMap),
          loop("transformMap", 4, /* variables= */ 2, SIMPLE_NAME, Macros::transformMap),
          loop("transformMapEntry", 3, /* variables= */ 2, SIMPLE_NAME, Macros::transformMapEntry),
          loop("transformMapEntry", 4, /* variables= */ 2, SIMPLE_NAME, Macros::transformMapEntry));

  /// The function that [#SORT_BY] calls.
  static final String SORT_FUNCTION = "@sortByAssociatedKeys";

  /// The macro `sortBy`, which an expression can use only if it can call [#SORT_FUNCTION].
  static final CelMacro SORT_BY = CelMacro.newReceiverMacro("sortBy", 2, Macros::sortBy);

  /// The macro `cel.bind`, which only CEL selectors for devices can use.
  static final CelMacro BIND = CelMacro.newReceiverMacro("bind", 3, Macros::bind);

  private Macros() {}

  /// The parts of a comprehension, except for its variables.
  private record Fold(CelExpr start, CelExpr condition, CelExpr step, CelExpr result) {}

  /// The arguments of a macro that loops over its receiver.
  ///
  /// @param variables one for the element, or two for a key and a value
  /// @param filter which elements to collect; empty for all
  private record Loop(List<CelExpr> variables, Optional<CelExpr> filter, CelExpr body) {
    static Loop of(List<CelExpr> args, int variables) {
      Optional<CelExpr> filter =
          args.size() > variables + 1 ? Optional.of(args.get(variables)) : Optional.empty();
      return new Loop(args.subList(0, variables), filter, args.getLast());
    }
  }

  @FunctionalInterface
  private interface Expansion {
    Fold fold(CelMacroExprFactory f, Loop loop);
  }

  /// @param variables how many of the arguments are variables
  /// @param nameError the error for a variable that is not a name
  @SuppressWarnings("Immutable")
  private static CelMacro loop(
      String name, int arguments, int variables, String nameError, Expansion expansion) {
    return CelMacro.newReceiverMacro(
        name,
        arguments,
        (f, target, args) -> {
          Loop loop = Loop.of(args, variables);
          return checkNames(f, loop.variables, nameError)
              .or(() -> Optional.of(comprehension(f, target, loop, expansion.fold(f, loop))));
        });
  }

  /// Makes a comprehension over the receiver of a macro.
  private static CelExpr comprehension(
      CelMacroExprFactory f, CelExpr target, Loop loop, Fold fold) {
    String first = name(loop.variables.getFirst());
    String second = name(loop.variables.getLast());
    String accumulator = f.getAccumulatorVarName();
    return loop.variables.size() == 1
        ? f.fold(first, target, accumulator, fold.start, fold.condition, fold.step, fold.result)
        : f.fold(
            first, second, target, accumulator, fold.start, fold.condition, fold.step, fold.result);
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

  private static Fold all(CelMacroExprFactory f, Loop loop) {
    return new Fold(
        f.newBoolLiteral(true),
        f.newGlobalCall("@not_strictly_false", accumulator(f)),
        f.newGlobalCall("_&&_", accumulator(f), loop.body),
        accumulator(f));
  }

  private static Fold exists(CelMacroExprFactory f, Loop loop) {
    return new Fold(
        f.newBoolLiteral(false),
        f.newGlobalCall("@not_strictly_false", f.newGlobalCall("!_", accumulator(f))),
        f.newGlobalCall("_||_", accumulator(f), loop.body),
        accumulator(f));
  }

  private static Fold existsOne(CelMacroExprFactory f, Loop loop) {
    return new Fold(
        f.newIntLiteral(0),
        f.newBoolLiteral(true),
        f.newGlobalCall(
            "_?_:_",
            loop.body,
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

  private static Fold map(CelMacroExprFactory f, Loop loop) {
    return accumulate(f, f.newList(), append(f, loop.body), loop.filter);
  }

  private static Fold filter(CelMacroExprFactory f, Loop loop) {
    CelExpr next = append(f, loop.variables.getFirst());
    return accumulate(f, f.newList(), next, Optional.of(loop.body));
  }

  private static Fold transformMap(CelMacroExprFactory f, Loop loop) {
    CelExpr key = f.newIdentifier(name(loop.variables.getFirst()));
    CelExpr next = f.newGlobalCall("cel.@mapInsert", accumulator(f), key, loop.body);
    return accumulate(f, f.newMap(), next, loop.filter);
  }

  private static Fold transformMapEntry(CelMacroExprFactory f, Loop loop) {
    CelExpr next = f.newGlobalCall("cel.@mapInsert", accumulator(f), loop.body);
    return accumulate(f, f.newMap(), next, loop.filter);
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
    Loop loop = Loop.of(args, 1);
    Optional<CelExpr> error = checkNames(f, loop.variables, IDENTIFIER);
    if (error.isPresent()) {
      return error;
    }
    CelExpr keys = comprehension(f, f.newIdentifier(SORT_INPUT), loop, map(f, loop));
    CelExpr sorted = f.newReceiverCall(SORT_FUNCTION, f.newIdentifier(SORT_INPUT), keys);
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
