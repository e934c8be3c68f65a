package io.binnacle.apis.validation;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Adds declarative validation to the rules of a kind: the `+k8s:` tags of upstream's API types,
/// which Kubernetes enforces since 1.37. Most tags repeat a handwritten rule in other words. Their
/// errors come last, and each replaces the handwritten errors of its type on its field.
public record TaggedRules(KindRules handwritten, Tags tags) implements KindRules {

  /// The tags of one kind.
  @FunctionalInterface
  public interface Tags {

    /// @param old the stored object; empty on creation
    void check(ValidatedField object, Optional<ValidatedField> old);
  }

  @Override
  public void validateCreate(ValidatedField object) {
    validate(object, Optional.empty(), handwritten::validateCreate);
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    validate(object, Optional.of(object.other(old)), root -> handwritten.validateUpdate(root, old));
  }

  @Override
  public void validateSubresourceUpdate(
      String subresource, ValidatedField object, ObjectValue old) {
    validate(
        object,
        Optional.of(object.other(old)),
        root -> handwritten.validateSubresourceUpdate(subresource, root, old));
  }

  private void validate(
      ValidatedField object, Optional<ValidatedField> old, Consumer<ValidatedField> rules) {
    if (!object.features().version().isAtLeast(1, 37)) {
      rules.accept(object);
      return;
    }
    List<FieldError> written = new ArrayList<>();
    List<FieldError> declared = new ArrayList<>();
    rules.accept(object.collectingErrorsIn(written));
    tags.check(object.collectingErrorsIn(declared), old);
    Set<Place> replaced = declared.stream().map(Place::of).collect(Collectors.toSet());
    written.stream().filter(error -> !replaced.contains(Place.of(error))).forEach(object::report);
    declared.forEach(object::report);
  }

  private record Place(FieldError.Type type, String path) {

    static Place of(FieldError error) {
      return new Place(error.type(), error.path());
    }
  }
}
