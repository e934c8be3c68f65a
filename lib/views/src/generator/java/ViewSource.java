import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import javax.lang.model.SourceVersion;

/// Writes the source of one view. Each method is one call of a method of `View`, which keeps the
/// classes small and free of lambdas.
class ViewSource {
  /// @param boxed the Java type
  /// @param fieldType an expression that returns its `FieldType`
  private record JavaType(String boxed, String fieldType) {
    String unboxed() {
      return PRIMITIVES.getOrDefault(boxed, boxed);
    }
  }

  private static final Map<String, String> PRIMITIVES =
      Map.of("Boolean", "boolean", "Integer", "int", "Long", "long", "Double", "double");

  /// The fields that `ApiObject` declares.
  private static final Set<String> OBJECT_FIELDS = Set.of("apiVersion", "kind", "metadata");

  /// The types without a useful zero value.
  private static final Set<String> ALWAYS_OPTIONAL = Set.of("T", "M", "+", "*");

  private final Struct struct;
  private final String self;
  private final Set<String> imports = new TreeSet<>();
  private final StringBuilder members = new StringBuilder();

  ViewSource(Struct struct) {
    this.struct = struct;
    this.self = struct.simpleName();
  }

  String text() {
    boolean isObject = struct.apiVersion().isPresent();
    String base =
        struct.resource().isPresent() ? "ResourceObject" : isObject ? "ApiObject" : "View";
    addCreation();
    for (Struct.Field field : struct.fields()) {
      if (!isObject || !OBJECT_FIELDS.contains(field.name())) {
        addAccessors(field);
      }
    }
    String head = "public final class %s extends %s<%s> {\n".formatted(self, own(base), self);
    return "// Generated from api-facts.txt by ViewGenerator. Do not edit.\npackage "
        + struct.packageName()
        + ";\n\nimport "
        + String.join(";\nimport ", imports)
        + ";\n\n/// A view of `"
        + struct.name()
        + "`.\n"
        + head
        + members
        + "}\n";
  }

  private void addCreation() {
    String json = use("io.binnacle.spi.value.ObjectValue");
    String nullableJson = "@" + use("org.jspecify.annotations.Nullable") + " " + json;
    String absent = "new " + self + "(null)";
    String apiVersion = quote(struct.apiVersion().orElse(""));
    if (struct.resource().isPresent()) {
      String arguments =
          String.join(", ", absent, apiVersion, quote(self), quote(struct.resource().get()));
      addConstant(own("ResourceType"), "resource(" + arguments + ")");
      add("@Override public ResourceType<" + self + "> resourceType()", "return TYPE");
    } else {
      addConstant(own("FieldType"), "struct(" + absent + ")");
    }
    add(
        "public " + self + "()",
        struct.apiVersion().isPresent()
            ? "super(" + apiVersion + ", " + quote(self) + ")"
            : "super(ObjectValue.empty())");
    add("private " + self + "(" + nullableJson + " json)", "super(json)");
    add("public static " + self + " of(" + json + " json)", "return new " + self + "(json)");
    add(
        "@Override protected " + self + " wrap(" + nullableJson + " json)",
        "return new " + self + "(json)");
  }

  private void addConstant(String type, String factoryCall) {
    members.append(
        "  public static final %s<%s> TYPE = %s.%s;\n"
            .formatted(type, self, own("FieldType"), factoryCall));
  }

  private void addAccessors(Struct.Field field) {
    JavaType type = javaType(field.type());
    String getter = getterName(field.name());
    String arguments = quote(field.name()) + ", " + type.fieldType();
    if (field.type().startsWith("=")) {
      addGetter(type.boxed(), getter, "get(" + arguments + ")");
      addSetter(getter, type.boxed(), "set(" + arguments + ", value)");
      addSetter(
          getter,
          use("java.util.function.UnaryOperator") + "<" + type.boxed() + ">",
          "change(" + arguments + ", value)");
      if (field.isPointer()) {
        addGetter(self, "without" + capitalize(getter), "remove(" + quote(field.name()) + ")");
      }
    } else if (field.type().startsWith("[]") || field.type().startsWith("{}")) {
      addCollection(field, getter, type);
    } else if (field.isPointer() || ALWAYS_OPTIONAL.contains(field.type())) {
      String optional = use("java.util.Optional") + "<" + type.boxed() + ">";
      String setter = field.isAlwaysWritten() ? "setOrNull(" : "setOrRemove(";
      addGetter(optional, getter, "find(" + arguments + ")");
      addSetter(getter, type.unboxed(), "set(" + arguments + ", value)");
      addSetter(getter, optional, setter + arguments + ", value)");
    } else {
      addGetter(type.unboxed(), getter, "get(" + arguments + ")");
      addSetter(getter, type.unboxed(), setterOf(field) + arguments + ", value)");
    }
  }

  /// A list or map is written as any `List` or `Map`, and read as one that can do more.
  private void addCollection(Struct.Field field, String getter, JavaType type) {
    JavaType item = javaType(field.type().substring(2));
    String shape = field.type().startsWith("[]") ? "List" : "Map";
    String name = quote(field.name());
    addGetter(
        own(shape + "View") + "<" + item.boxed() + ">",
        getter,
        "get" + shape + "(" + name + ", " + item.fieldType() + ")");
    addSetter(getter, type.boxed(), setterOf(field) + name + ", " + type.fieldType() + ", value)");
  }

  private static String setterOf(Struct.Field field) {
    return field.isAlwaysWritten() ? "set(" : "setUnlessZero(";
  }

  private void addGetter(String type, String name, String result) {
    add("public " + type + " " + name + "()", "return " + result);
  }

  private void addSetter(String getter, String parameter, String result) {
    add(
        "public " + self + " with" + capitalize(getter) + "(" + parameter + " value)",
        "return " + result);
  }

  private void add(String signature, String statement) {
    members
        .append("\n  ")
        .append(signature)
        .append(" {\n    ")
        .append(statement)
        .append(";\n  }\n");
  }

  private JavaType javaType(String notation) {
    return switch (notation.charAt(0)) {
      case 's' -> scalar("String", "STRING");
      case 'b' -> scalar("Boolean", "BOOLEAN");
      case 'i' -> scalar("Integer", "INT32");
      case 'l' -> scalar("Long", "INT64");
      case 'd' -> scalar("Double", "DOUBLE");
      case 'B' -> scalar(use("io.binnacle.spi.value.Bytes"), "BYTES");
      case 'T' -> scalar(use("java.time.Instant"), "TIME");
      case 'M' -> scalar(use("java.time.Instant"), "MICRO_TIME");
      case 'Q' -> scalar(use("io.binnacle.spi.model.Quantity"), "QUANTITY");
      case 'I' -> scalar(own("IntOrString"), "INT_OR_STRING");
      case '+' -> scalar(use("io.binnacle.spi.value.ObjectValue"), "OBJECT");
      case '*' -> scalar(use("io.binnacle.spi.value.Value"), "ANY");
      case '=' -> {
        // Not imported, because groups share names.
        String view = Struct.className(notation.substring(1));
        yield new JavaType(view, view + ".TYPE");
      }
      case '[' -> collection(use("java.util.List") + "<", "listOf", notation.substring(2));
      case '{' -> collection(use("java.util.Map") + "<String, ", "mapOf", notation.substring(2));
      default -> throw new IllegalArgumentException("views do not support the type " + notation);
    };
  }

  private JavaType scalar(String boxed, String constant) {
    return new JavaType(boxed, own("FieldType") + "." + constant);
  }

  private JavaType collection(String opening, String factory, String itemNotation) {
    JavaType item = javaType(itemNotation);
    return new JavaType(
        opening + item.boxed() + ">", "FieldType." + factory + "(" + item.fieldType() + ")");
  }

  /// Returns the JSON name in camel case. A keyword of Java gets the suffix `Value`.
  private static String getterName(String jsonName) {
    List<String> words = List.of(jsonName.replace("$", "").split("-", -1));
    StringBuilder name = new StringBuilder(words.getFirst());
    name.setCharAt(0, Character.toLowerCase(name.charAt(0)));
    words.subList(1, words.size()).forEach(word -> name.append(capitalize(word)));
    return SourceVersion.isKeyword(name) ? name + "Value" : name.toString();
  }

  private static String capitalize(String word) {
    return word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1);
  }

  private static String quote(String text) {
    return '"' + text + '"';
  }

  private String own(String simpleName) {
    return use("io.binnacle.views." + simpleName);
  }

  /// Imports a class, and returns its simple name.
  private String use(String className) {
    imports.add(className);
    return className.substring(className.lastIndexOf('.') + 1);
  }
}
