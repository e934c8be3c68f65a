package io.binnacle.manifests;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.manifests.ManifestProblem.Place;
import io.binnacle.manifests.ManifestProblem.Severity;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;

/// One object of a manifest, and where it is written. Immutable.
public final class ManifestObject {
  private static final List<String> SET_BY_THE_SERVER =
      List.of("managedFields", "resourceVersion", "uid", "generation", "creationTimestamp");

  private final ObjectValue value;
  private final SourceLocation location;

  ManifestObject(ObjectValue value, SourceLocation location) {
    this.value = value;
    this.location = location;
  }

  /// Returns an object that comes from no file.
  ///
  /// @param source what messages name in place of a file
  public static ManifestObject from(String source, ObjectValue value) {
    return new ManifestObject(value, new SourceLocation(new SourceDocument(source, "", 0), ""));
  }

  public ObjectValue value() {
    return value;
  }

  /// Returns the object without the metadata that server-side apply does not accept.
  public ObjectValue forApply() {
    ObjectValue applied = value;
    for (String field : SET_BY_THE_SERVER) {
      applied = applied.withoutAt("metadata", field);
    }
    return applied;
  }

  /// Returns another object, whose errors are reported at the place of this one.
  public ManifestObject with(ObjectValue other) {
    return new ManifestObject(other, location);
  }

  public GroupVersionKind type() {
    return GroupVersionKind.of(value.text("apiVersion").orElse(""), value.text("kind").orElse(""));
  }

  /// Returns the kind with its group, such as `Deployment.apps` or `Pod`.
  public String groupKind() {
    return type().qualifiedKind();
  }

  public boolean is(String groupKind) {
    return groupKind().equals(groupKind);
  }

  public boolean isCrd() {
    return is("CustomResourceDefinition.apiextensions.k8s.io");
  }

  public boolean hasConversionWebhook() {
    return isCrd() && value.hasTextAt("Webhook", "spec", "conversion", "strategy");
  }

  /// The [#groupKind] of a CRD's objects.
  public String definedKind() {
    return value.text("spec", "names", "kind").orElse("")
        + "."
        + value.text("spec", "group").orElse("");
  }

  public String name() {
    return Metadata.name(value);
  }

  /// The namespace of the object if its kind is namespaced.
  public String namespace() {
    return value.text("metadata", "namespace").filter(name -> !name.isEmpty()).orElse("default");
  }

  /// Whether a server has stored the object before, as in the output of `kubectl get`.
  public boolean isExported() {
    return !Metadata.uid(value).isEmpty() && !Metadata.text(value, "creationTimestamp").isEmpty();
  }

  public Place place() {
    return location.of("");
  }

  /// @param field the path of the field at fault; empty for the whole object
  public ManifestException error(String field, String problem) {
    return error(ErrorKind.CALLER, field, problem);
  }

  public ManifestException error(ErrorKind kind, String field, String problem) {
    return new ManifestException(kind, problem(Severity.ERROR, field, problem));
  }

  public ManifestProblem problem(Severity severity, String field, String message) {
    return new ManifestProblem(severity, location.of(field), toString(), field, message);
  }

  @Override
  public String toString() {
    String namespace = Metadata.text(value, "namespace");
    return type().kind()
        + " "
        + FieldError.quote(namespace.isEmpty() ? name() : namespace + "/" + name());
  }
}
