package io.binnacle.cel;

import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.types.CelType;
import dev.cel.common.types.SimpleType;
import io.binnacle.apimachinery.schema.VersionRange;
import io.binnacle.cel.library.Functions;
import io.binnacle.cel.library.Implementation;
import io.binnacle.cel.step.Overload;
import io.binnacle.cel.step.ParameterType;
import io.binnacle.spi.model.KubernetesVersion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The functions that expressions can call, read from the tables in [StandardFunctions] and
/// [KubernetesFunctions]. In a table, a line has the name of a function, and the indented lines
/// below it have its overloads: the id, the types of the arguments in parentheses, and the type of
/// the result. A dot before the id marks a member function, whose receiver is the first argument.
/// An overload can end with a [VersionRange]. Immutable and thread-safe.
final class FunctionTable {
  private static final Map<KubernetesVersion, FunctionTable> BY_VERSION = new ConcurrentHashMap<>();

  /// The functions that only expressions for patches can call.
  static final List<CelFunctionDecl> FOR_PATCHES =
      List.of(
          CelFunctionDecl.newFunctionDeclaration(
              "jsonpatch.escapeKey",
              CelOverloadDecl.newGlobalOverload(
                  "string_jsonpatch_escapeKey_string", SimpleType.STRING, SimpleType.STRING)));

  private final Map<String, Implementation> implementations;
  private final Map<String, List<CelFunctionDecl>> byLastName;

  /// The overloads that the evaluator implements, by the names of their functions.
  private final Map<String, List<Overload>> implementedOverloads;

  /// The last names of the functions that this version introduces.
  private final Set<String> introduced = new HashSet<>();

  private FunctionTable(KubernetesVersion version) {
    implementations = Functions.of(version);
    List<CelFunctionDecl> functions = read(version);
    byLastName = functions.stream().collect(Collectors.groupingBy(f -> lastSegment(f.name())));
    implementedOverloads =
        Stream.concat(functions.stream(), FOR_PATCHES.stream())
            .collect(Collectors.toMap(CelFunctionDecl::name, this::implementedOverloads));
  }

  static FunctionTable of(KubernetesVersion version) {
    return BY_VERSION.computeIfAbsent(version, FunctionTable::new);
  }

  /// Returns whether the previous Kubernetes version lacks a function.
  boolean isIntroduced(String lastName) {
    return introduced.contains(lastName);
  }

  /// Returns an implementation; empty if there is none.
  ///
  /// @param name the id of an overload, or the name of a function that has one implementation for
  ///   all of its overloads
  Optional<Implementation> implementation(String name) {
    return Optional.ofNullable(implementations.get(name));
  }

  /// Returns the overloads of a function that the evaluator implements, in the order in which it
  /// tries them.
  List<Overload> implementedOverloads(String function) {
    return implementedOverloads.getOrDefault(function, List.of());
  }

  private List<Overload> implementedOverloads(CelFunctionDecl function) {
    return function.overloads().stream()
        .flatMap(
            declared ->
                implementation(declared.overloadId()).stream()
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
  List<CelFunctionDecl> declarations(Set<String> lastNames) {
    return lastNames.stream()
        .flatMap(name -> byLastName.getOrDefault(name, List.of()).stream())
        .toList();
  }

  /// Returns the part of a function's name after its last dot. Operators such as `_?._` are
  /// returned unchanged.
  static String lastSegment(String name) {
    return Character.isLetter(name.charAt(0)) ? name.substring(name.lastIndexOf('.') + 1) : name;
  }

  private List<CelFunctionDecl> read(KubernetesVersion version) {
    KubernetesVersion previous = new KubernetesVersion(version.major(), version.minor() - 1, 0);
    Map<String, List<CelOverloadDecl>> functions = new LinkedHashMap<>();
    String function = "";
    for (String line : (StandardFunctions.TABLE + KubernetesFunctions.TABLE).lines().toList()) {
      if (!line.startsWith(" ")) {
        function = line;
      } else if (VersionRange.includes(line, version)) {
        functions.computeIfAbsent(function, _ -> new ArrayList<>()).add(overload(line.strip()));
        if (!VersionRange.includes(line, previous)) {
          introduced.add(lastSegment(function));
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
    CelType result = TypeText.parse(VersionRange.without(line.substring(end + 1)));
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
