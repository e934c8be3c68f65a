package io.binnacle.apis.apiextensions;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/// Converts versions and schemas of CustomResourceDefinitions to the Go structs of the internal
/// version, which kube-apiserver prints in error messages. [GoStruct] explains the notation of the
/// field lists. Pure.
final class GoCrdStructs {
  private static final String SCHEMA =
      "id=ID,$schema=Schema,$ref=Ref?,description,type,nullable!,format,title,default?,maximum?,"
          + "exclusiveMaximum!,minimum?,exclusiveMinimum!,maxLength?,minLength?,pattern,maxItems?,"
          + "minItems?,uniqueItems!,multipleOf?,enum?,maxProperties?,minProperties?,required?,"
          + "items?,allOf?,oneOf?,anyOf?,not?,properties?,additionalProperties?,"
          + "patternProperties?,dependencies?,additionalItems?,definitions?,externalDocs?,example?,"
          + "x-kubernetes-preserve-unknown-fields=XPreserveUnknownFields?,"
          + "x-kubernetes-embedded-resource=XEmbeddedResource!,"
          + "x-kubernetes-int-or-string=XIntOrString!,"
          + "x-kubernetes-list-map-keys=XListMapKeys?,x-kubernetes-list-type=XListType?,"
          + "x-kubernetes-map-type=XMapType?,x-kubernetes-validations=XValidations?";
  private static final String RULE =
      "rule,message,messageExpression,reason?,fieldPath,optionalOldSelf?";

  private GoCrdStructs() {}

  /// Returns the Go names of the fields that are set in a schema, in the order of the struct.
  static List<String> presentFields(ObjectValue schema) {
    ObjectValue struct = GoStruct.of(schema, SCHEMA);
    ObjectValue none = GoStruct.of(ObjectValue.empty(), SCHEMA);
    return struct.names().stream()
        .filter(name -> !struct.get(name).equals(none.get(name)))
        .toList();
  }

  /// Converts the versions of a CRD that is in the internal version.
  static Value versions(ValidatedField versions) {
    return versions.isPresent()
        ? new ListValue(versions.items().stream().map(v -> (Value) version(v.object())).toList())
        : NullValue.NULL;
  }

  private static ObjectValue version(ObjectValue version) {
    ObjectValue struct =
        GoStruct.of(
            version,
            "name,served!,storage!,deprecated!,deprecationWarning?,schema?,subresources?,"
                + "additionalPrinterColumns?,selectableFields?");
    struct =
        convertMember(struct, "Schema", s -> ObjectValue.of("OpenAPIV3Schema", schemaOrNull(s)));
    struct =
        convertMember(
            struct,
            "Subresources",
            s ->
                ObjectValue.builder()
                    .put("Status", GoStruct.fieldOrNull(object(s), "status"))
                    .put(
                        "Scale",
                        GoStruct.structOrNull(
                            object(s),
                            "scale",
                            "specReplicasPath,statusReplicasPath,labelSelectorPath?"))
                    .build());
    struct =
        convertMember(
            struct,
            "AdditionalPrinterColumns",
            list(
                c ->
                    GoStruct.of(
                        object(c), "name,type,format,description,priority#,jsonPath=JSONPath")));
    return convertMember(
        struct, "SelectableFields", list(f -> GoStruct.of(object(f), "jsonPath=JSONPath")));
  }

  private static Value schemaOrNull(Value validation) {
    return object(validation)
        .object("openAPIV3Schema")
        .<Value>map(GoCrdStructs::schema)
        .orElse(NullValue.NULL);
  }

  static ObjectValue schema(ObjectValue schema) {
    ObjectValue struct = GoStruct.of(schema, SCHEMA);
    UnaryOperator<Value> toSchema = s -> schema(object(s));
    for (String member : List.of("AllOf", "OneOf", "AnyOf")) {
      struct = convertMember(struct, member, list(toSchema));
    }
    for (String member : List.of("Properties", "PatternProperties", "Definitions")) {
      struct = convertMember(struct, member, map(toSchema));
    }
    struct = convertMember(struct, "Not", toSchema);
    struct = convertMember(struct, "Items", GoCrdStructs::items);
    struct = convertMember(struct, "AdditionalProperties", GoCrdStructs::schemaOrBool);
    struct = convertMember(struct, "AdditionalItems", GoCrdStructs::schemaOrBool);
    struct = convertMember(struct, "Dependencies", map(d -> schemaOr(d, "Property", d)));
    struct =
        convertMember(struct, "ExternalDocs", d -> GoStruct.of(object(d), "description,url=URL"));
    return convertMember(struct, "XValidations", list(r -> rule(object(r))));
  }

  /// Converts a rule of `x-kubernetes-validations`.
  static ObjectValue rule(ObjectValue rule) {
    return GoStruct.of(rule, RULE);
  }

  static ObjectValue items(Value items) {
    return schemaOr(
        items,
        "JSONSchemas",
        items instanceof ListValue list
            ? new ListValue(list.stream().<Value>map(s -> schema(object(s))).toList())
            : NullValue.NULL);
  }

  private static ObjectValue schemaOr(Value value, String otherField, Value otherValue) {
    boolean schema = value instanceof ObjectValue;
    return ObjectValue.builder()
        .put("Schema", schema ? schema(object(value)) : NullValue.NULL)
        .put(otherField, schema ? NullValue.NULL : otherValue)
        .build();
  }

  private static ObjectValue schemaOrBool(Value value) {
    boolean schema = value instanceof ObjectValue;
    return ObjectValue.builder()
        .put("Allows", schema ? Value.of(true) : value)
        .put("Schema", schema ? schema(object(value)) : NullValue.NULL)
        .build();
  }

  private static ObjectValue convertMember(
      ObjectValue struct, String member, UnaryOperator<Value> operator) {
    Value value = GoStruct.fieldOrNull(struct, member);
    return value instanceof NullValue ? struct : struct.with(member, operator.apply(value));
  }

  private static UnaryOperator<Value> list(UnaryOperator<Value> each) {
    return value ->
        value instanceof ListValue list
            ? new ListValue(list.stream().map(each).toList())
            : NullValue.NULL;
  }

  private static UnaryOperator<Value> map(UnaryOperator<Value> each) {
    return value -> {
      ObjectValue.Builder struct = ObjectValue.builder();
      for (String name : new TreeSet<>(object(value).names())) {
        struct.put(name, each.apply(GoStruct.fieldOrNull(object(value), name)));
      }
      return struct.build();
    };
  }

  private static ObjectValue object(Value value) {
    return value instanceof ObjectValue object ? object : ObjectValue.empty();
  }
}
