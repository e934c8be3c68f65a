package io.binnacle.cel;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.ast.CelMutableExpr;
import dev.cel.common.ast.CelMutableExpr.CelMutableComprehension;
import dev.cel.common.ast.CelMutableExprConverter;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

/// Lets `.name` refer to a global variable inside a macro that declares `name`. The type checker
/// would find the macro's variable, so that one gets a name that no expression can contain.
///
/// @param globals the names that the expression writes with a leading dot
/// @param shadowed those of them that the enclosing macros declare
record MacroVariableRenamer(Set<String> globals, Set<String> shadowed) {

  static CelAbstractSyntaxTree unshadowGlobals(CelAbstractSyntaxTree parsed) {
    Set<String> globals =
        ExpressionTrees.ofKind(parsed, Kind.IDENT).stream()
            .map(part -> part.ident().name())
            .filter(name -> name.startsWith("."))
            .map(name -> name.substring(1))
            .collect(Collectors.toSet());
    if (globals.isEmpty()) {
      return parsed;
    }
    CelMutableExpr root = CelMutableExprConverter.fromCelExpr(parsed.getExpr());
    new MacroVariableRenamer(globals, Set.of()).renameIn(root);
    return CelAbstractSyntaxTree.newParsedAst(
        CelMutableExprConverter.fromMutableExpr(root), parsed.getSource());
  }

  private void renameIn(CelMutableExpr e) {
    switch (e.getKind()) {
      case IDENT -> e.ident().setName(newName(e.ident().name()));
      case SELECT -> renameIn(e.select().operand());
      case CALL -> {
        e.call().target().ifPresent(this::renameIn);
        e.call().args().forEach(this::renameIn);
      }
      case LIST -> e.list().elements().forEach(this::renameIn);
      case STRUCT -> e.struct().entries().forEach(entry -> renameIn(entry.value()));
      case MAP -> {
        e.map().entries().forEach(entry -> renameIn(entry.key()));
        e.map().entries().forEach(entry -> renameIn(entry.value()));
      }
      case COMPREHENSION -> renameInMacro(e.comprehension());
      case CONSTANT, NOT_SET -> {}
    }
  }

  private void renameInMacro(CelMutableComprehension macro) {
    // The variable of `cel.bind` is the accumulator.
    MacroVariableRenamer inResult = declaring(macro.accuVar());
    MacroVariableRenamer inLoop = inResult.declaring(macro.iterVar()).declaring(macro.iterVar2());
    renameIn(macro.iterRange());
    renameIn(macro.accuInit());
    inLoop.renameIn(macro.loopCondition());
    inLoop.renameIn(macro.loopStep());
    inResult.renameIn(macro.result());
    macro.setAccuVar(inLoop.newName(macro.accuVar()));
    macro.setIterVar(inLoop.newName(macro.iterVar()));
    macro.setIterVar2(inLoop.newName(macro.iterVar2()));
  }

  private MacroVariableRenamer declaring(String variable) {
    if (!globals.contains(variable)) {
      return this;
    }
    Set<String> more = new HashSet<>(shadowed);
    more.add(variable);
    return new MacroVariableRenamer(globals, more);
  }

  private String newName(String variable) {
    return shadowed.contains(variable) ? "#" + variable : variable;
  }
}
