package io.binnacle.kernel.write;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.operation.QueryParameters;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The options of a create, update or patch: `meta/v1` CreateOptions, UpdateOptions, PatchOptions.
///
/// @param kind which of the three
/// @param dryRun whether this is a dry run, which stores nothing
/// @param fieldValidation what happens to unknown and duplicate fields
/// @param choosesFieldValidation whether the client set `fieldValidation`, so that it is not the
///   default
/// @param fieldManager the field manager; empty to take it from the user agent
/// @param force whether server-side apply takes fields from other field managers
public record WriteOptions(
    Kind kind,
    boolean dryRun,
    FieldValidation fieldValidation,
    boolean choosesFieldValidation,
    String fieldManager,
    boolean force) {

  public enum Kind {
    CREATE("CreateOptions"),
    UPDATE("UpdateOptions"),
    PATCH("PatchOptions");

    private final String kind;

    Kind(String kind) {
      this.kind = kind;
    }
  }

  enum FieldValidation {
    IGNORE,
    WARN,
    STRICT
  }

  public static WriteOptions of(Kind kind, Query query) {
    return of(kind, query, /* apply= */ false);
  }

  /// The options of a server-side apply.
  static WriteOptions ofApply(Query query) {
    return of(Kind.PATCH, query, /* apply= */ true);
  }

  private static WriteOptions of(Kind kind, Query query, boolean apply) {
    List<String> dryRun = query.all("dryRun");
    String validation = QueryParameters.text(query, "fieldValidation");
    String manager = QueryParameters.text(query, "fieldManager");
    List<FieldError> errors = new ArrayList<>();
    if (apply && manager.isEmpty()) {
      errors.add(FieldError.required("fieldManager", "is required for apply patch"));
    } else if (!apply && kind == Kind.PATCH && query.first("force").isPresent()) {
      errors.add(FieldError.forbidden("force", "may not be specified for non-apply patch"));
    }
    errors.addAll(QueryParameters.fieldManagerErrors(manager));
    errors.addAll(QueryParameters.dryRunErrors(dryRun));
    errors.addAll(QueryParameters.fieldValidationErrors(validation));
    if (!errors.isEmpty()) {
      throw ApiErrors.invalid(new GroupVersionKind("meta.k8s.io", "v1", kind.kind), "", errors);
    }
    boolean force = apply && QueryParameters.flag(query, "force").orElse(false);
    return new WriteOptions(
        kind,
        !dryRun.isEmpty(),
        fieldValidation(validation),
        !validation.isEmpty(),
        manager,
        force);
  }

  private static FieldValidation fieldValidation(String text) {
    return switch (text) {
      case "Ignore" -> FieldValidation.IGNORE;
      case "Strict" -> FieldValidation.STRICT;
      default -> FieldValidation.WARN;
    };
  }

  /// The same options for another kind of write, such as a create on update.
  WriteOptions as(Kind newKind) {
    return new WriteOptions(
        newKind, dryRun, fieldValidation, choosesFieldValidation, fieldManager, force);
  }

  /// The field manager: that of the options, or else the first part of the user agent.
  String effectiveFieldManager(Headers headers) {
    if (!fieldManager.isEmpty()) {
      return fieldManager;
    }
    String agent = headers.first("user-agent").orElse("");
    int slash = agent.indexOf('/');
    return QueryParameters.fieldManager(slash < 0 ? agent : agent.substring(0, slash));
  }

  /// The options as an object for admission.
  ObjectValue toValue() {
    ObjectValue.Builder value =
        ObjectValue.builder(2).put("kind", kind.kind).put("apiVersion", "meta.k8s.io/v1");
    if (dryRun) {
      value.put("dryRun", ListValue.of(Value.of("All")));
    }
    Optional.of(fieldManager)
        .filter(m -> !m.isEmpty())
        .ifPresent(m -> value.put("fieldManager", m));
    if (choosesFieldValidation) {
      value.put(
          "fieldValidation",
          switch (fieldValidation) {
            case IGNORE -> "Ignore";
            case WARN -> "Warn";
            case STRICT -> "Strict";
          });
    }
    return value.build();
  }
}
