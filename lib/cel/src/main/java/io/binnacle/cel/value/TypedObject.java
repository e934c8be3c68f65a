package io.binnacle.cel.value;

import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A JSON object with a schema. If the schema specifies fields, expressions use their escaped
/// names, and a field that is null counts as absent.
final class TypedObject extends CelMap {
  private final ObjectValue members;
  private final ValueSchema schema;

  TypedObject(ObjectValue members, ValueSchema schema) {
    this.members = members;
    this.schema = schema;
  }

  ObjectValue members() {
    return members;
  }

  private boolean hasFields() {
    return schema.kind() == ValueSchema.Kind.OBJECT;
  }

  @Override
  public int size() {
    return members.size();
  }

  @Override
  public CelValue find(CelValue key) {
    return key instanceof CelString(String identifier)
        ? nameOf(identifier).flatMap(this::member).orElse(ABSENT)
        : CelError.NO_OVERLOAD;
  }

  private Optional<String> nameOf(String identifier) {
    return hasFields() ? EscapedName.property(identifier) : Optional.of(identifier);
  }

  private CelValue keyOf(String name) {
    return new CelString(hasFields() ? EscapedName.of(name).orElse(name) : name);
  }

  private boolean isSpecified(String name) {
    return schema.memberSchema(name).isPresent();
  }

  /// Returns a member; empty if expressions do not see it.
  private Optional<CelValue> member(String name) {
    Optional<Value> json = members.get(name).filter(v -> !hasFields() || v != NullValue.NULL);
    return schema.memberSchema(name).flatMap(inner -> json.map(inner::toCelValue));
  }

  /// Returns the keys that the schema specifies. As in Kubernetes, a null follows for each other.
  @Override
  public List<CelValue> keys() {
    return Stream.concat(
            members.names().stream().filter(this::isSpecified).map(this::keyOf),
            members.names().stream().filter(name -> !isSpecified(name)).map(_ -> CelNull.NULL))
        .toList();
  }

  /// A member that does not fit its schema makes the answer an error.
  @Override
  public CelValue contains(CelValue key) {
    return present(find(key))
        .map(value -> value instanceof CelError ? value : CelBool.TRUE)
        .orElse(CelBool.FALSE);
  }

  @Override
  public CelValue equalTo(CelValue other) {
    if (!(other instanceof CelMap map)) {
      return CelError.NO_OVERLOAD;
    }
    return size() == map.size()
        ? Outcomes.whileTrue(size(), i -> agreesOn(members.nameAt(i), map))
        : CelBool.FALSE;
  }

  /// Compares a member as a CEL value if the schema specifies it. If not, compares it as JSON, and
  /// the other object need not have it.
  private CelValue agreesOn(String name, CelMap other) {
    if (isSpecified(name)) {
      Optional<CelValue> own = present(find(new CelString(name)));
      Optional<CelValue> theirs = present(other.find(new CelString(name)));
      return own.isPresent() && theirs.isPresent()
          ? own.get().equalTo(theirs.get())
          : CelBool.of(own.isEmpty() && theirs.isEmpty());
    }
    return other instanceof TypedObject typed
        ? CelBool.of(!typed.members.has(name) || typed.members.get(name).equals(members.get(name)))
        : CelError.NO_OVERLOAD;
  }

  @SuppressWarnings("ReferenceEquality")
  private static Optional<CelValue> present(CelValue found) {
    return found == ABSENT ? Optional.empty() : Optional.of(found);
  }
}
