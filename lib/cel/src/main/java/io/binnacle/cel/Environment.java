package io.binnacle.cel;

import com.google.common.collect.ImmutableCollection;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dev.cel.checker.CelChecker;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelOptions;
import dev.cel.common.CelValidationException;
import dev.cel.common.CelValidationResult;
import dev.cel.common.CelVarDecl;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypeProvider;
import dev.cel.common.types.ListType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.OpaqueType;
import dev.cel.common.types.OptionalType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.StructType;
import dev.cel.common.types.StructTypeReference;
import dev.cel.common.types.TypeParamType;
import dev.cel.common.types.TypeType;
import dev.cel.compiler.CelCompilerFactory;
import dev.cel.parser.CelMacro;
import dev.cel.parser.CelParser;
import dev.cel.parser.CelParserFactory;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.cel.value.EscapedName;
import io.binnacle.spi.model.KubernetesVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/// Declares the variables, types and functions that expressions can use, and compiles expressions.
/// Immutable.
public final class Environment {
  private static final Map<Syntax, CelParser> PARSERS = new ConcurrentHashMap<>();

  /// The types that expressions can name, as in `type(self) == int`, by their names.
  static final Map<String, CelType> TYPES = typesByName();

  private final KubernetesVersion version;
  private final Map<String, DeclaredType> variables;
  private final Extra extra;
  private final Map<String, CelType> objectTypes = new HashMap<>();
  private final List<CelVarDecl> declarations = new ArrayList<>();

  private Environment(KubernetesVersion version, Map<String, DeclaredType> variables, Extra extra) {
    this.version = version;
    this.variables = variables;
    this.extra = extra;
    TYPES.forEach(
        (name, type) ->
            declarations.add(CelVarDecl.newVarDeclaration(name, TypeType.create(type))));
    variables.forEach(
        (name, type) ->
            declarations.add(CelVarDecl.newVarDeclaration(name, toCelType(type, objectTypes))));
  }

  /// @param hasQuotedFields whether the name of a field can be in backticks
  /// @param hasBind whether there is the macro `cel.bind`
  /// @param hasSortBy whether there is the macro `sortBy`
  private record Syntax(boolean hasQuotedFields, boolean hasBind, boolean hasSortBy) {
    CelOptions options() {
      return CelOptions.current()
          .enableReservedIds(true)
          .enableOptionalSyntax(true)
          .enableQuotedIdentifierSyntax(hasQuotedFields)
          .build();
    }

    CelParser parser() {
      return CelParserFactory.standardCelParserBuilder()
          .setOptions(options())
          .setStandardMacros(List.of())
          .addMacros(Macros.ALL)
          .addMacros(hasBind ? List.of(Macros.BIND) : List.<CelMacro>of())
          .addMacros(hasSortBy ? List.of(Macros.SORT_BY) : List.<CelMacro>of())
          .build();
    }
  }

  private Syntax syntax(String text, Predicate<String> isStored) {
    return new Syntax(
        VersionChange.CEL_QUOTED_FIELDS.isIn(version),
        extra == Extra.BIND_MACRO,
        !FunctionTable.of(version).isIntroduced(Macros.SORT_FUNCTION) || isStored.test(text));
  }

  /// Makes a type checker for one expression. It declares only the functions that the expression
  /// calls, since a checker goes through all of its functions each time.
  private CelChecker checker(
      Syntax syntax, String text, CelAbstractSyntaxTree tree, Predicate<String> isStored) {
    FunctionTable functions = FunctionTable.of(version);
    Set<String> called = new HashSet<>(ExpressionTrees.calledFunctions(tree));
    called.removeIf(name -> functions.isIntroduced(name) && !isStored.test(text));
    boolean hasPatchTypes = extra == Extra.PATCH_TYPES;
    Set<String> identifiers = hasPatchTypes ? MutationTypes.identifiers(text) : Set.of();
    return CelCompilerFactory.standardCelCheckerBuilder()
        .setOptions(syntax.options())
        .setStandardEnvironmentEnabled(false)
        .addFunctionDeclarations(functions.declarations(called))
        .addFunctionDeclarations(hasPatchTypes ? FunctionTable.FOR_PATCHES : List.of())
        .addVarDeclarations(declarations)
        .setTypeProvider(new ObjectTypes(objectTypes, identifiers))
        .build();
  }

  /// Declarations that only some expressions can use.
  public enum Extra {
    NONE,
    /// The types of patches: `JSONPatch`, and `Object` with its nested types.
    PATCH_TYPES,
    /// The macro `cel.bind`, which CEL selectors of devices can use.
    BIND_MACRO
  }

  private static Map<String, CelType> typesByName() {
    Map<String, CelType> types = new LinkedHashMap<>();
    types.put("bool", SimpleType.BOOL);
    types.put("bytes", SimpleType.BYTES);
    types.put("double", SimpleType.DOUBLE);
    types.put("google.protobuf.Duration", SimpleType.DURATION);
    types.put("google.protobuf.Timestamp", SimpleType.TIMESTAMP);
    types.put("int", SimpleType.INT);
    types.put("list", ListType.create(TypeParamType.create("A")));
    types.put("map", MapType.create(TypeParamType.create("A"), TypeParamType.create("B")));
    types.put("net.CIDR", OpaqueType.create("net.CIDR", ImmutableList.of()));
    types.put("net.IP", OpaqueType.create("net.IP", ImmutableList.of()));
    types.put("null_type", SimpleType.NULL_TYPE);
    types.put("optional_type", OptionalType.create(TypeParamType.create("V")));
    types.put("string", SimpleType.STRING);
    types.put("type", TypeType.create(SimpleType.DYN));
    types.put("uint", SimpleType.UINT);
    return types;
  }

  /// Makes an environment with these variables. Each object type in their types must have a name.
  public static Environment of(
      KubernetesVersion version, Map<String, DeclaredType> variables, Extra extra) {
    return new Environment(version, HashTables.copyOf(variables), extra);
  }

  /// Compiles an expression that is stored or configured. It can call all functions.
  public Compilation compile(String text) {
    return compileSubmitted(text, _ -> true);
  }

  /// Compiles an expression that a client writes. Unless the object already has it, it cannot call
  /// the functions that this Kubernetes version introduces, so that it survives a rollback.
  ///
  /// @param isStored whether the stored object has an expression
  public Compilation compileSubmitted(String text, Predicate<String> isStored) {
    Syntax syntax = syntax(text, isStored);
    CelParser parser = PARSERS.computeIfAbsent(syntax, Syntax::parser);
    CelValidationResult parsed = parser.parse(text, "<input>");
    if (parsed.hasError()) {
      return refused(text, CelGoMessages.syntaxErrors(text, parsed.getErrors()));
    }
    try {
      CelAbstractSyntaxTree raw =
          VersionChange.CEL_LEADING_DOT.isIn(version)
              ? MacroVariableRenamer.unshadowGlobals(parsed.getAst())
              : parsed.getAst();
      List<ErrorListing.LocatedError> errors = LiteralChecks.tooLargeFloats(raw);
      if (!errors.isEmpty()) {
        return refused(text, errors);
      }
      CelValidationResult checked = checker(syntax, text, raw, isStored).check(raw);
      if (checked.hasError()) {
        return refused(text, CelGoMessages.typeErrors(version, checked.getErrors(), raw));
      }
      CelAbstractSyntaxTree tree = checked.getAst();
      errors = LiteralChecks.errors(tree);
      return errors.isEmpty()
          ? new Compilation.Compiled(new Program(version, tree, variables))
          : refused(text, errors);
    } catch (CelValidationException impossible) {
      throw new IllegalStateException("no errors, but no syntax tree either", impossible);
    }
  }

  private static Compilation refused(String text, List<ErrorListing.LocatedError> errors) {
    return new Compilation.Refused(ErrorListing.of(text, errors));
  }

  /// Converts a type for the type checker.
  ///
  /// @param objectTypes receives the object types in it, by name
  private static CelType toCelType(DeclaredType declared, Map<String, CelType> objectTypes) {
    return switch (declared) {
      case DeclaredType.SimpleType simple -> TypeText.parse(simple.name());
      case DeclaredType.ListType list -> ListType.create(toCelType(list.element(), objectTypes));
      case DeclaredType.MapType map ->
          MapType.create(toCelType(map.key(), objectTypes), toCelType(map.value(), objectTypes));
      case DeclaredType.OptionalType optional ->
          OptionalType.create(toCelType(optional.value(), objectTypes));
      case DeclaredType.ObjectType object -> {
        Map<String, CelType> parts = new HashMap<>();
        object.fields().forEach((name, part) -> parts.put(name, toCelType(part, objectTypes)));
        // A field named like a keyword has two names in expressions, e.g. `namespace` and
        // `__namespace__`.
        for (String keyword : EscapedName.RESERVED) {
          CelType escaped = parts.get("__" + keyword + "__");
          if (escaped != null) {
            parts.putIfAbsent(keyword, escaped);
          }
        }
        objectTypes.put(object.name(), struct(object.name(), parts));
        yield StructTypeReference.create(object.name());
      }
    };
  }

  @SuppressWarnings("Immutable")
  static StructType struct(String name, Map<String, CelType> fields) {
    return StructType.create(
        name,
        ImmutableSet.copyOf(fields.keySet()),
        field -> Optional.ofNullable(fields.get(field)));
  }

  /// Finds the object types of variables and of patches for the type checker.
  ///
  /// @param declared the object types in the types of the variables
  /// @param identifiers the identifiers in the expression; empty if it cannot create a patch
  @SuppressWarnings("Immutable")
  private record ObjectTypes(Map<String, CelType> declared, Set<String> identifiers)
      implements CelTypeProvider {
    @Override
    public ImmutableCollection<CelType> types() {
      return ImmutableList.copyOf(declared.values());
    }

    @Override
    public Optional<CelType> findType(String name) {
      CelType type = declared.get(name);
      return type == null && !identifiers.isEmpty()
          ? MutationTypes.find(name, identifiers)
          : Optional.ofNullable(type);
    }
  }
}
