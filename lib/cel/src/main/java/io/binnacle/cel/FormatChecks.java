package io.binnacle.cel;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import io.binnacle.cel.library.FormatClauses;
import io.binnacle.cel.library.FormatClauses.Clause;
import io.binnacle.cel.library.FormatClauses.FormatException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Checks a call of `format` whose format string is a literal, as cel-go's `stringFormatValidator`
/// does: the static type of each argument must fit its clause, such as `%d`. Each instance checks
/// one call.
final class FormatChecks implements FormatClauses.Arguments {
  private static final Set<CelKind> PRINTABLE =
      Set.of(
          CelKind.LIST,
          CelKind.MAP,
          CelKind.INT,
          CelKind.UINT,
          CelKind.DOUBLE,
          CelKind.BOOL,
          CelKind.STRING,
          CelKind.TIMESTAMP,
          CelKind.BYTES,
          CelKind.DURATION,
          CelKind.TYPE,
          CelKind.NULL_TYPE);

  private final CelAbstractSyntaxTree tree;
  private final List<CelExpr> arguments;
  private int usedArguments;

  /// The part of the call to which an error belongs.
  private CelExpr invalidPart;

  private FormatChecks(CelAbstractSyntaxTree tree, CelExpr call, List<CelExpr> arguments) {
    this.tree = tree;
    this.arguments = arguments;
    invalidPart = call;
  }

  /// Returns the error of a call of `format`. Empty if there is none, or if the format string or
  /// the list of arguments is not a literal.
  static Optional<ErrorListing.LocatedError> error(CelAbstractSyntaxTree tree, CelExpr e) {
    CelExpr.CelCall call = e.call();
    boolean isLiteral =
        call.target()
            .filter(text -> text.getKind() == CelExpr.ExprKind.Kind.CONSTANT)
            .filter(text -> text.constant().getKind() == CelConstant.Kind.STRING_VALUE)
            .isPresent();
    if (!isLiteral || call.args().getFirst().getKind() != CelExpr.ExprKind.Kind.LIST) {
      return Optional.empty();
    }
    List<CelExpr> arguments = call.args().getFirst().list().elements();
    FormatChecks checks = new FormatChecks(tree, e, arguments);
    String message;
    try {
      // Only the checks matter here, not the text that this returns.
      FormatClauses.format(call.target().orElseThrow().constant().stringValue(), checks);
      if (checks.usedArguments >= arguments.size()) {
        return Optional.empty();
      }
      message =
          "too many arguments supplied to string.format (expected "
              + checks.usedArguments
              + ", got "
              + arguments.size()
              + ")";
    } catch (FormatException malformed) {
      message = String.valueOf(malformed.getMessage());
    }
    return Optional.of(ExpressionTrees.error(tree, checks.invalidPart, message));
  }

  @Override
  public int count() {
    return arguments.size();
  }

  /// Checks an argument, and returns an empty text for it.
  @Override
  public String format(int index, Clause clause) throws FormatException {
    usedArguments++;
    CelExpr argument = arguments.get(index);
    switch (clause.verb()) {
      case 's' -> checkPrintable(argument);
      case 'd', 'o' -> check(argument, clause.verb(), Set.of(CelKind.INT, CelKind.UINT));
      case 'f', 'e' -> check(argument, clause.verb(), Set.of(CelKind.DOUBLE, CelKind.STRING));
      case 'b' -> check(argument, clause.verb(), Set.of(CelKind.INT, CelKind.UINT, CelKind.BOOL));
      default ->
          check(
              argument,
              clause.verb(),
              Set.of(CelKind.INT, CelKind.UINT, CelKind.STRING, CelKind.BYTES));
    }
    return "";
  }

  private void checkPrintable(CelExpr argument) throws FormatException {
    check(argument, 's', PRINTABLE);
    switch (argument.getKind()) {
      case LIST -> {
        for (CelExpr element : argument.list().elements()) {
          checkPrintable(element);
        }
      }
      case MAP -> {
        for (CelExpr.CelMap.Entry entry : argument.map().entries()) {
          checkPrintable(entry.key());
          checkPrintable(entry.value());
        }
      }
      default -> {}
    }
  }

  private void check(CelExpr argument, char verb, Set<CelKind> kinds) throws FormatException {
    CelType type = tree.getType(argument.id()).orElseThrow();
    if (type.kind() != CelKind.DYN && !kinds.contains(type.kind())) {
      invalidPart = argument;
      throw FormatClauses.wrongType(verb, TypeText.erasedName(type));
    }
  }
}
