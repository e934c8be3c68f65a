package io.binnacle.apimachinery.validation;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.error.FieldErrorList;
import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.value.Subtrees;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/// A field that is being validated: its path and its value, if it has one. Validation errors that
/// are reported on it are collected for the whole object, so that a client gets all of them at
/// once. Used by one thread.
///
/// Go prints a value of type `string` by `%q`, but one of a named string type, such as the enum
/// `v1.Protocol`, as JSON, and a pointer to a string too. Names of methods tell the two apart as
/// *string* and *enum*.
public final class ValidatedField extends FieldContent {
  /// What a message prints as the invalid value where upstream passes an empty string instead.
  public static final String NO_VALUE = "\"\"";

  private final Validation validation;
  private final FieldPath path;

  /// Whether messages print the value that is validated, which is usual and saves a second search
  /// for each member.
  private final boolean shownAsIs;

  private ValidatedField(Validation validation, FieldPath path, Optional<Value> value) {
    this(validation, path, value, value, /* shownAsIs= */ true);
  }

  private ValidatedField(
      Validation validation, FieldPath path, Optional<Value> value, Optional<Value> shown) {
    this(validation, path, value, shown, /* shownAsIs= */ false);
  }

  private ValidatedField(
      Validation validation,
      FieldPath path,
      Optional<Value> value,
      Optional<Value> shown,
      boolean shownAsIs) {
    super(value, shown);
    this.validation = validation;
    this.path = path;
    this.shownAsIs = shownAsIs;
  }

  /// The root of an object.
  ///
  /// @param errors collects the errors
  public static ValidatedField root(ObjectValue object, List<FieldError> errors) {
    return new ValidatedField(
        new Validation(errors, Optional.empty()), FieldPath.ROOT, Optional.of(object));
  }

  /// The root of an object that error messages print differently.
  public static ValidatedField root(
      ObjectValue object, ObjectValue shown, List<FieldError> errors) {
    if (Subtrees.isSame(object, shown)) {
      return root(object, errors);
    }
    return new ValidatedField(
        new Validation(errors, Optional.empty()),
        FieldPath.ROOT,
        Optional.of(object),
        Optional.of(shown));
  }

  /// An object whose errors are dropped, e.g. the stored one that the new one is compared with.
  public static ValidatedField ignoringErrors(ObjectValue object) {
    return root(object, new ArrayList<>());
  }

  /// This field as one of an object that is written to a control plane with these features.
  public ValidatedField in(KubernetesFeatures features) {
    return new ValidatedField(
        new Validation(validation.errors(), Optional.of(features), validation.valid()),
        path,
        value,
        shown,
        shownAsIs);
  }

  /// This field with another whole object, all of whose subtrees the same rules have accepted.
  ///
  /// @param valid the other object. Pass an empty one before validating a changed copy of this
  ///   field, since the rules have then never seen the other object's subtrees as they are.
  public ValidatedField knowingValid(ObjectValue valid) {
    return new ValidatedField(
        new Validation(validation.errors(), validation.features(), valid),
        path,
        value,
        shown,
        shownAsIs);
  }

  /// Whether this value is the same instance as its [counterpart][Subtrees] in the object of
  /// [#knowingValid]. A rule that depends on this value alone would then report nothing. A rule
  /// that reads other fields too must find those [unchanged][#isAsInValidObject].
  public boolean isKnownValid() {
    return value.isPresent() && isAsInValidObject();
  }

  /// Like [#isKnownValid], but also true for a field that both objects lack.
  public boolean isAsInValidObject() {
    Value own = value.orElse(NullValue.NULL);
    return !validation.valid().isEmpty()
        && Subtrees.isSame(own, shownValue())
        && path.find(validation.valid()).filter(other -> Subtrees.isSame(own, other)).isPresent();
  }

  /// Applies a rule that depends on this value alone, unless the value is [known to be
  /// valid][#isKnownValid].
  public void checkUnlessKnownValid(Consumer<ValidatedField> rule) {
    if (!isKnownValid()) {
      rule.accept(this);
    }
  }

  /// The items of a list, without those that are [known to be valid][#isKnownValid], even if they
  /// have moved.
  public List<ValidatedField> itemsNotKnownValid() {
    if (!(value.orElse(NullValue.NULL) instanceof ListValue list)
        || !Subtrees.isSame(list, shownValue())) {
      return items();
    }
    Value valid = path.find(validation.valid()).orElse(NullValue.NULL);
    List<ValidatedField> items = new ArrayList<>();
    for (int i = 0; i < list.size(); i++) {
      Value item = list.get(i);
      if (item == NullValue.NULL
          || !Subtrees.isSame(item, Subtrees.itemCounterpart(list, i, valid))) {
        items.add(new ValidatedField(validation, path.item(i), Optional.of(item)));
      }
    }
    return items;
  }

  /// The root of another object in the same control plane, usually the stored one that this one is
  /// compared with. Its errors are dropped.
  public ValidatedField other(ObjectValue object) {
    return new ValidatedField(
        new Validation(new ArrayList<>(), validation.features()),
        FieldPath.ROOT,
        Optional.of(object));
  }

  /// The version and the feature gates under which the object is validated.
  ///
  /// @throws IllegalStateException if the root got none from [#in] or [#other]
  public KubernetesFeatures features() {
    return validation
        .features()
        .orElseThrow(() -> new IllegalStateException(path + " is validated without features"));
  }

  public boolean isEnabled(FeatureGate gate) {
    return gate.isEnabledIn(features());
  }

  public boolean has(VersionChange change) {
    return change.isIn(features());
  }

  /// Returns the messages for a label key, as the object's Kubernetes version words them.
  public List<String> labelKeyErrors(String key) {
    return NameRules.labelKey(features().version(), key);
  }

  /// Returns the messages for a label value, as the object's Kubernetes version words them.
  public List<String> labelValueErrors(String text) {
    return NameRules.labelValue(features().version(), text);
  }

  /// The field at a path of names.
  public ValidatedField field(String... names) {
    FieldPath partPath = path;
    for (String name : names) {
      partPath = partPath.field(name);
    }
    return with(
        partPath, member(value, names), shownAsIs ? Optional.empty() : member(shown, names));
  }

  /// Returns a part of this value.
  ///
  /// @param shownPart ignored if messages print the part itself
  private ValidatedField with(FieldPath partPath, Optional<Value> part, Optional<Value> shownPart) {
    return shownAsIs
        ? new ValidatedField(validation, partPath, part)
        : new ValidatedField(validation, partPath, part, shownPart);
  }

  private static Optional<Value> member(Optional<Value> whole, String[] names) {
    if (names.length == 0) {
      return whole;
    }
    return whole.orElse(NullValue.NULL) instanceof ObjectValue object
        ? object.at(names).filter(member -> member != NullValue.NULL)
        : Optional.empty();
  }

  /// The value that a map has for a key.
  public ValidatedField entry(String key) {
    return with(
        path.entry(key), entryOf(value, key), shownAsIs ? Optional.empty() : entryOf(shown, key));
  }

  private static Optional<Value> entryOf(Optional<Value> map, String key) {
    return map.flatMap(v -> v instanceof ObjectValue o ? o.get(key) : Optional.empty());
  }

  /// The items of a list; none when the list is absent.
  public List<ValidatedField> items() {
    List<ValidatedField> items = new ArrayList<>(size());
    if (value.orElse(NullValue.NULL) instanceof ListValue list) {
      ListValue all =
          shown.orElse(list) instanceof ListValue l && l.size() == list.size() ? l : list;
      for (int i = 0; i < list.size(); i++) {
        items.add(
            with(
                path.item(i),
                Optional.of(list.get(i)),
                shownAsIs ? Optional.empty() : Optional.of(all.get(i))));
      }
    }
    return items;
  }

  /// This field with another value for one of its members.
  public ValidatedField withField(String name, Value newValue) {
    return new ValidatedField(
        validation,
        path,
        Optional.of(object().with(name, newValue)),
        Optional.of(shownObject().with(name, newValue)));
  }

  /// This field with its errors collected in another list.
  public ValidatedField collectingErrorsIn(List<FieldError> errors) {
    return new ValidatedField(
        new Validation(new FieldErrorList(errors), validation.features(), validation.valid()),
        path,
        value,
        shown,
        shownAsIs);
  }

  /// This value with another path, on which its errors are reported: upstream does not always
  /// report an error on the path of the field.
  public ValidatedField withPath(String otherPath) {
    return new ValidatedField(validation, FieldPath.of(otherPath), value, shown, shownAsIs);
  }

  /// This field with another value.
  public ValidatedField withValue(Value newValue) {
    return new ValidatedField(validation, path, Optional.of(newValue));
  }

  /// This field with another value, which error messages print differently.
  public ValidatedField withValue(Value newValue, Value newShown) {
    return new ValidatedField(validation, path, Optional.of(newValue), Optional.of(newShown));
  }

  public String path() {
    return path.toString();
  }

  /// The first item of a list with each `name`.
  public Map<String, ValidatedField> itemsByName() {
    return HashTables.firstBy(items(), item -> item.field("name").text());
  }

  /// The strings of a list; none when the list is absent.
  public List<String> texts() {
    return items().stream().map(ValidatedField::text).toList();
  }

  /// The string as JSON, as Go prints an enum; an empty one when the field is absent.
  public String jsonText() {
    return jsonText(text());
  }

  /// A string as JSON, as Go prints an enum.
  public static String jsonText(String text) {
    return JsonWriter.text(new TextValue(text));
  }

  /// Whether a rule finds no errors in this field. Errors are not reported; an absent field passes.
  public boolean passes(Consumer<ValidatedField> rule) {
    if (!isPresent()) {
      return true;
    }
    List<FieldError> found = new ArrayList<>();
    rule.accept(collectingErrorsIn(found));
    return found.isEmpty();
  }

  /// Whether another error would be kept. Check this before building a large message for each item.
  public boolean hasRoomForErrors() {
    return validation.errors().hasRoom();
  }

  public void report(FieldError error) {
    validation.errors().add(error);
  }

  /// Reports an error whose message has none of Kubernetes' forms.
  public void report(String message) {
    report(new FieldError(FieldError.Type.INVALID, path(), message));
  }

  public void reportRequired() {
    reportRequired("");
  }

  public void reportRequired(String detail) {
    report(FieldError.required(path(), detail));
  }

  public boolean requirePresent() {
    return requirePresent("");
  }

  /// Reports an absent field as required, and returns whether it is present. It may be empty.
  public boolean requirePresent(String detail) {
    if (!isPresent()) {
      reportRequired(detail);
    }
    return isPresent();
  }

  /// Checks that the field is not empty, as [#requireNonEmpty(String)] does, without a detail.
  public boolean requireNonEmpty() {
    return requireNonEmpty("");
  }

  /// Checks that the field is not empty, and reports it as required if it is.
  ///
  /// @return whether it is not empty
  public boolean requireNonEmpty(String detail) {
    if (isEmpty()) {
      reportRequired(detail);
      return false;
    }
    return true;
  }

  /// Like [#requireNonEmpty(String)], but also reports a value that is no string. For documents
  /// whose types have not been checked.
  public boolean requireText(String detail) {
    return withValue(new TextValue(text())).requireNonEmpty(detail);
  }

  /// Reports the value as invalid.
  public void reportInvalid(String detail) {
    if (hasRoomForErrors()) {
      reportInvalid(detail, goText());
    }
  }

  /// Reports the value as invalid.
  ///
  /// @param shown the value that the message prints, if [#goText] is not what upstream prints: for
  ///   an absent string, for example, Go often prints an empty one
  public void reportInvalid(String detail, String shown) {
    if (hasRoomForErrors()) {
      report(FieldError.invalid(path(), shown, detail));
    }
  }

  /// Reports a `string` as invalid. An absent one is printed as an empty one.
  public void reportInvalidString(String detail) {
    if (hasRoomForErrors()) {
      reportInvalid(detail, FieldError.quote(text()));
    }
  }

  /// Reports an enum as invalid. An absent one is printed as an empty one.
  public void reportInvalidEnum(String detail) {
    if (hasRoomForErrors()) {
      reportInvalid(detail, jsonText());
    }
  }

  /// Like [#checkIfPresent], but prints the value as an enum.
  public void checkEnumFormat(Function<String, List<String>> format) {
    if (isPresent()) {
      format.apply(text()).forEach(this::reportInvalidEnum);
    }
  }

  /// Reports the value as invalid, once for each message; not at all if there are none.
  public void reportErrors(Collection<String> messages) {
    messages.forEach(this::reportInvalid);
  }

  /// Checks the string, which is empty if the field is absent.
  ///
  /// @param format returns the messages for a string, none for a valid one
  public void check(Function<String, List<String>> format) {
    reportErrors(format.apply(text()));
  }

  /// Like [#check], but prints an absent `string` as an empty one.
  public void checkString(Function<String, List<String>> format) {
    checkText(text(), format);
  }

  /// Checks another text, such as a key of this map, and prints it in the errors of this field.
  public void checkText(String text, Function<String, List<String>> format) {
    format.apply(text).forEach(error -> reportInvalid(error, FieldError.quote(text)));
  }

  /// Applies a rule, unless the field is absent.
  public void ifPresent(Consumer<ValidatedField> rule) {
    if (isPresent()) {
      rule.accept(this);
    }
  }

  /// Checks that the string is not empty, and has a format.
  public void checkRequired(Function<String, List<String>> format) {
    if (requireNonEmpty()) {
      check(format);
    }
  }

  /// Checks the string, unless the field is absent.
  public void checkIfPresent(Function<String, List<String>> format) {
    if (isPresent()) {
      check(format);
    }
  }

  /// Checks the string, unless it is empty.
  public void checkIfNotEmpty(Function<String, List<String>> format) {
    if (!isEmpty()) {
      check(format);
    }
  }

  public void forbidIfPresent(String detail) {
    if (isPresent()) {
      reportForbidden(detail);
    }
  }

  public void forbidIfNotEmpty(String detail) {
    if (!isEmpty()) {
      reportForbidden(detail);
    }
  }

  public void forbidIfTrue(String detail) {
    if (isTrue()) {
      reportForbidden(detail);
    }
  }

  public void reportForbidden(String detail) {
    report(FieldError.forbidden(path(), detail));
  }

  public void reportDuplicate() {
    if (hasRoomForErrors()) {
      report(FieldError.duplicate(path(), goText()));
    }
  }

  public void reportNotFound() {
    if (hasRoomForErrors()) {
      report(FieldError.notFound(path(), goText()));
    }
  }

  public void reportTooLong(int most) {
    report(FieldError.tooLong(path(), most));
  }

  public void reportTooMany(int most) {
    report(FieldError.tooMany(path(), size(), most));
  }

  /// Reports a value that is not one of the supported ones. A string is printed like an enum.
  public void reportNotSupported(List<String> supported) {
    if (hasRoomForErrors()) {
      boolean text = value.orElse(NullValue.NULL) instanceof TextValue;
      report(FieldError.notSupported(path(), text ? jsonText() : goText(), supported));
    }
  }

  /// Checks that an enum has one of the supported values, which the message lists in this order.
  public void requireOneOf(List<String> supported) {
    if (!supported.contains(text())) {
      report(FieldError.notSupported(path(), jsonText(), supported));
    }
  }

  /// Checks that an enum is not empty, and has one of the supported values.
  public void checkRequiredEnum(List<String> supported) {
    if (requireNonEmpty()) {
      requireOneOf(supported);
    }
  }

  /// Checks that an enum has one of the supported values, unless the field is absent.
  public void checkEnumIfPresent(List<String> supported) {
    if (isPresent()) {
      requireOneOf(supported);
    }
  }

  public void requireMaxBytes(int most) {
    if (NameRules.bytes(text()) > most) {
      reportTooLong(most);
    }
  }

  public void requireMaxLength(int most) {
    if (text().length() > most) {
      reportTooLong(most);
    }
  }

  /// Checks the number of items or entries.
  public void requireMaxSize(int most) {
    if (size() > most) {
      reportTooMany(most);
    }
  }

  /// Does the same as [#requireOneOf], but prints the value as Go prints a `string`.
  public void requireOneOfStrings(List<String> supported) {
    if (!supported.contains(text())) {
      report(FieldError.notSupported(path(), FieldError.quote(text()), supported));
    }
  }

  /// Checks that the string is not among those seen before, and adds it to them.
  ///
  /// @return whether it is new
  public boolean requireUnique(Set<String> seen) {
    boolean isNew = seen.add(text());
    if (!isNew) {
      report(FieldError.duplicate(path(), FieldError.quote(text())));
    }
    return isNew;
  }

  /// Like [#requireUnique], but prints the value as an enum.
  public void requireUniqueEnum(Set<String> seen) {
    if (!seen.add(text())) {
      report(FieldError.duplicate(path(), jsonText()));
    }
  }

  /// Checks that a number is not negative; an absent one is fine.
  public void requireNotNegative() {
    requireAtLeast(0, "must be greater than or equal to 0");
  }

  /// Checks that a number is above zero; an absent one is fine.
  public void requirePositive() {
    requireAtLeast(1, "must be greater than 0");
  }

  /// Checks the lower bound of a number; an absent one is fine.
  public void requireAtLeast(long least, String detail) {
    if (integer().orElse(least) < least) {
      reportInvalid(detail);
    }
  }

  /// Checks the upper bound of a number; an absent one is fine.
  public void requireAtMost(long most, String detail) {
    if (integer().orElse(most) > most) {
      reportInvalid(detail);
    }
  }

  /// Returns this number, or 0 if it is absent, as in a Go field that is no pointer.
  public ValidatedField orZero() {
    return withValue(Value.of(integer().orElse(0)));
  }

  /// Checks that a number is in a range; an absent one is fine.
  public void requireBetween(long least, long most) {
    OptionalLong number = integer();
    if (number.isPresent() && (number.getAsLong() < least || number.getAsLong() > most)) {
      reportInvalid("must be between " + least + " and " + most + ", inclusive");
    }
  }

  /// Checks that the value equals the stored one.
  public void requireUnchanged(ValidatedField old) {
    if (!equalsStored(value, old.value)) {
      reportInvalid("field is immutable");
    }
  }

  /// Checks that an enum equals the stored one.
  public void requireUnchangedEnum(ValidatedField old) {
    if (!equalsStored(value, old.value)) {
      reportInvalid("field is immutable", value.isPresent() ? jsonText() : goText());
    }
  }

  /// Checks that a `string` equals the stored one. An absent string is treated as an empty one.
  public void requireUnchangedString(ValidatedField old) {
    if (!text().equals(old.text())) {
      reportInvalid("field is immutable", FieldError.quote(text()));
    }
  }

  /// Whether a value equals the stored one. An absent value equals an empty list or map, but not
  /// inside of other values, unlike in `DeepEquality.semanticDeepEqual`. That makes no difference
  /// for immutable fields: they are strings and selectors, which can be written in only one way, or
  /// raw JSON, which Go compares byte by byte.
  private static boolean equalsStored(Optional<Value> current, Optional<Value> stored) {
    return current
        .filter(v -> !isEmptyCollection(v))
        .equals(stored.filter(v -> !isEmptyCollection(v)));
  }

  private static boolean isEmptyCollection(Value value) {
    return switch (value) {
      case ObjectValue object -> object.isEmpty();
      case ListValue list -> list.isEmpty();
      default -> false;
    };
  }

  /// Returns the fields `generateName` and `name` of this object, if they are set, for kinds whose
  /// own rules validate both.
  public List<ValidatedField> nameFields() {
    return Stream.of("generateName", "name")
        .map(member -> field("metadata", member))
        .filter(name -> !name.isEmpty())
        .toList();
  }

  /// What the fields of one object share.
  private record Validation(
      FieldErrorList errors, Optional<KubernetesFeatures> features, ObjectValue valid) {
    Validation(List<FieldError> errors, Optional<KubernetesFeatures> features) {
      this(new FieldErrorList(errors), features, ObjectValue.empty());
    }
  }
}
