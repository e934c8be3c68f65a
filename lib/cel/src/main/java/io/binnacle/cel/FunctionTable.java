package io.binnacle.cel;

import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.types.CelType;
import dev.cel.common.types.SimpleType;
import io.binnacle.cel.library.Functions;
import io.binnacle.cel.step.Overload;
import io.binnacle.cel.step.ParameterType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The functions that expressions can call, read from the tables in [StandardFunctions] and
/// [KubernetesFunctions]. In a table, a line has the name of a function, and the indented lines
/// below it have its overloads: the id, the types of the arguments in parentheses, and the type of
/// the result. A dot before the id marks a member function, whose receiver is the first argument.
final class FunctionTable {
  private static final Map<String, List<CelFunctionDecl>> BY_LAST_NAME =
      read().stream().collect(Collectors.groupingBy(f -> lastSegment(f.name())));

  /// The functions that only expressions for patches can call.
  static final List<CelFunctionDecl> FOR_PATCHES =
      List.of(
          CelFunctionDecl.newFunctionDeclaration(
              "jsonpatch.escapeKey",
              CelOverloadDecl.newGlobalOverload(
                  "string_jsonpatch_escapeKey_string", SimpleType.STRING, SimpleType.STRING)));

  /// The overloads that the evaluator implements, by the names of their functions.
  private static final Map<String, List<Overload>> IMPLEMENTED_OVERLOADS =
      Stream.concat(BY_LAST_NAME.values().stream().flatMap(List::stream), FOR_PATCHES.stream())
          .collect(Collectors.toMap(CelFunctionDecl::name, FunctionTable::implementedOverloads));

  private FunctionTable() {}

  /// Returns the overloads of a function that the evaluator implements, in the order in which it
  /// tries them.
  static List<Overload> implementedOverloads(String function) {
    return IMPLEMENTED_OVERLOADS.getOrDefault(function, List.of());
  }

  private static List<Overload> implementedOverloads(CelFunctionDecl function) {
    return function.overloads().stream()
        .flatMap(
            declared ->
                Functions.find(declared.overloadId()).stream()
                    .map(
                        implementation ->
                            new Overload(
                                declared.overloadId(),
                                parameters(declared.parameterTypes()),
                                implementation)))
        .toList();
  }

  private static List<ParameterType> parameters(List<CelType> types) {
    return types.stream().map(FunctionTable::parameter).toList();
  }

  private static ParameterType parameter(CelType type) {
    return switch (type.kind()) {
      case DYN, ANY, TYPE_PARAM -> ParameterType.ANY;
      default -> new ParameterType(TypeText.erasedName(type), parameters(type.parameters()));
    };
  }

  /// Returns the declarations of the functions whose names end in one of these.
  static List<CelFunctionDecl> declarations(Set<String> lastNames) {
    return lastNames.stream()
        .flatMap(name -> BY_LAST_NAME.getOrDefault(name, List.of()).stream())
        .toList();
  }

  /// Returns the part of a function's name after its last dot. Operators such as `_?._` are
  /// returned unchanged.
  static String lastSegment(String name) {
    return Character.isLetter(name.charAt(0)) ? name.substring(name.lastIndexOf('.') + 1) : name;
  }

  private static List<CelFunctionDecl> read() {
    Map<String, List<CelOverloadDecl>> functions = new LinkedHashMap<>();
    for (String table : List.of(StandardFunctions.TABLE, KubernetesFunctions.TABLE)) {
      List<CelOverloadDecl> overloads = new ArrayList<>();
      for (String line : table.lines().toList()) {
        if (line.startsWith(" ")) {
          overloads.add(overload(line.strip()));
        } else {
          overloads = functions.computeIfAbsent(line, name -> new ArrayList<>());
        }
      }
    }
    return functions.entrySet().stream()
        .map(e -> CelFunctionDecl.newFunctionDeclaration(e.getKey(), e.getValue()))
        .toList();
  }

  private static CelOverloadDecl overload(String line) {
    String id = line.substring(0, line.indexOf(" ("));
    int end = closingParenthesis(line, id.length() + 1);
    List<CelType> arguments =
        TypeText.split(line.substring(id.length() + 2, end)).stream().map(TypeText::parse).toList();
    CelType result = TypeText.parse(line.substring(end + 1).strip());
    return id.startsWith(".")
        ? CelOverloadDecl.newMemberOverload(id.substring(1), result, arguments)
        : CelOverloadDecl.newGlobalOverload(id, result, arguments);
  }

  private static int closingParenthesis(String line, int open) {
    int depth = 0;
    for (int i = open; i < line.length(); i++) {
      if (line.charAt(i) == '(') {
        depth++;
      } else if (line.charAt(i) == ')' && --depth == 0) {
        return i;
      }
    }
    throw new IllegalStateException("no end of the arguments: " + line);
  }
}
