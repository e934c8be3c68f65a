package io.binnacle.apis.core.pod;

import io.binnacle.apimachinery.codec.GoValues;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.value.ObjectValues;
import io.binnacle.kernel.operation.DeleteOptions;
import io.binnacle.kernel.operation.RequestTarget;
import io.binnacle.kernel.write.WriteOptions;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;

/// The `deleteOptions` of an Eviction. Upstream validates them only when it deletes the pod, which
/// by then has used its budget and has the condition `DisruptionTarget`.
record EvictionOptions(ObjectValue value) {
  private static final ListValue ALL = ListValue.of(Value.of("All"));

  /// The deletion is a dry run if the request or the Eviction asks for one.
  static EvictionOptions of(RequestTarget target, WriteOptions request, ObjectValue eviction) {
    ObjectValue options = eviction.object("deleteOptions").orElse(ObjectValue.empty());
    if (options.flag(DeleteOptions.IGNORE_READ_ERROR)) {
      throw ApiErrors.invalid(
          target.view().kind(),
          target.key().name(),
          List.of(
              FieldError.invalid(
                  "deleteOptions." + DeleteOptions.IGNORE_READ_ERROR,
                  "true",
                  "can not be set for pod eviction, try after removing the option")));
    }
    Value dryRun = options.get("dryRun").orElse(ALL);
    if (request.dryRun() && !dryRun.equals(ALL)) {
      throw ApiErrors.withoutReason(
          "Non-matching dry-run options in request and content: [All] and "
              + GoValues.format(dryRun));
    }
    return new EvictionOptions(request.dryRun() ? options.with("dryRun", ALL) : options);
  }

  boolean dryRun() {
    return !value.items("dryRun").isEmpty();
  }

  Optional<String> resourceVersion() {
    return value.text("preconditions", "resourceVersion");
  }

  EvictionOptions withResourceVersion(String expected) {
    return new EvictionOptions(
        value.withAt(Value.of(expected), "preconditions", "resourceVersion"));
  }

  DeleteOptions preconditions() {
    return DeleteOptions.of(ObjectValues.copyMember(ObjectValue.empty(), value, "preconditions"));
  }

  DeleteOptions validated() {
    return DeleteOptions.of(value);
  }
}
