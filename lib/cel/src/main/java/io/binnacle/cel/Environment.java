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
import io.binnacle.cel.value.EscapedName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Declares the variables, types and functions that expressions can use, and compiles expressions.
/// Immutable.
public final class Environment {
  private static final CelOptions OPTIONS =
      CelOptions.current()
          .enableReservedIds(true)
          .enableOptionalSyntax(true)
          .enableQuotedIdentifierSyntax(false)
          .build();

  /// The types that expressions can name, as in `type(self) == int`, by their names.
  static final Map<String, CelType> TYPES = typesByName();

  private static final CelParser PARSER = parser(Macros.ALL);
  private static final CelParser PARSER_WITH_BIND =
      parser(Stream.concat(Macros.ALL.stream(), Stream.of(Macros.BIND)).toList());

  private final Map<String, DeclaredType> variables;
  private final Extra extra;
  private final Map<String, CelType> objectTypes = new HashMap<>();
  private final List<CelVarDecl> declarations = new ArrayList<>();

  private Environment(Map<String, DeclaredType> variables, Extra extra) {
    this.variables = variables;
    this.extra = extra;
    TYPES.forEach(
        (name, type) ->
            declarations.add(CelVarDecl.newVarDeclaration(name, TypeType.create(type))));
    variables.forEach(
        (name, type) ->
            declarations.add(CelVarDecl.newVarDeclaration(name, toCelType(type, objectTypes))));
  }

  private static CelParser parser(List<CelMacro> macros) {
    return CelParserFactory.standardCelParserBuilder()
        .setOptions(OPTIONS)
        .setStandardMacros(List.of())
        .addMacros(macros)
        .build();
  }

  /// Makes a type checker for one expression. It declares only the functions that the expression
  /// calls, since a checker goes through all of its functions each time.
  private CelChecker checker(String text, CelAbstractSyntaxTree tree) {
    boolean hasPatchTypes = extra == Extra.PATCH_TYPES;
    Set<String> identifiers = hasPatchTypes ? MutationTypes.identifiers(text) : Set.of();
    return CelCompilerFactory.standardCelCheckerBuilder()
        .setOptions(OPTIONS)
        .setStandardEnvironmentEnabled(false)
        .addFunctionDeclarations(
            FunctionTable.declarations(ExpressionTrees.calledFunctions(tree.getExpr())))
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
  public static Environment of(Map<String, DeclaredType> variables, Extra extra) {
    return new Environment(Map.copyOf(variables), extra);
  }

  /// Compiles an expression.
  public Compilation compile(String text) {
    CelParser parser = extra == Extra.BIND_MACRO ? PARSER_WITH_BIND : PARSER;
    CelValidationResult parsed = parser.parse(text, "<input>");
    if (parsed.hasError()) {
      return refused(text, CelGoMessages.syntaxErrors(text, parsed.getErrors()));
    }
    try {
      CelAbstractSyntaxTree raw = parsed.getAst();
      List<ErrorListing.LocatedError> errors = LiteralChecks.tooLargeFloats(raw);
      if (!errors.isEmpty()) {
        return refused(text, errors);
      }
      CelValidationResult checked = checker(text, raw).check(raw);
      if (checked.hasError()) {
        return refused(text, CelGoMessages.typeErrors(checked.getErrors(), raw));
      }
      CelAbstractSyntaxTree tree = checked.getAst();
      errors = LiteralChecks.errors(tree);
      return errors.isEmpty()
          ? new Compilation.Compiled(new Program(tree, variables))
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
  private static StructType struct(String name, Map<String, CelType> fields) {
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
