package io.binnacle.kernel.write;

import static io.binnacle.apimachinery.apply.ManagedFields.withoutEntries;

import io.binnacle.apimachinery.rawextension.EmbeddedJson;
import io.binnacle.apimachinery.rawextension.WriteFormat;
import io.binnacle.apimachinery.schema.OmittedEmptyFields;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.operation.EngineOption;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.operation.RequestTarget;
import io.binnacle.kernel.registry.KnownGoodObject;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// One attempt to create or update an object, which [WriteSteps] processes. Confined to the
/// request's thread.
///
/// @param submitted the object that the client wants to write
/// @param old the stored object; empty when the object is created
/// @param now the time of the attempt, to the second
record WriteRequest(
    RequestTarget target,
    WriteOptions options,
    SubmittedObject submitted,
    ObjectValue old,
    Instant now,
    NormalizationPasses passes,
    EmbeddedJson embedded) {

  boolean creates() {
    return old.isEmpty();
  }

  /// Whether this is an apply that changes at most field managers. Upstream then continues with the
  /// stored object, without converting or decoding it.
  boolean isIdleApply() {
    ObjectValue applied =
        submitted.original().isEmpty() ? submitted.object() : submitted.original();
    return submitted.hasNewManagedFields()
        && !creates()
        && submitted.input().admissionResult().isEmpty()
        && withoutEntries(applied).equals(withoutEntries(target.view().show(old)));
  }

  /// Returns the same write for an object whose name has been generated.
  WriteRequest withName(String name) {
    return new WriteRequest(target.withName(name), options, submitted, old, now, passes, embedded);
  }

  /// Returns the same write at a later time: mutating admission may have taken long.
  WriteRequest withTime(Instant time) {
    return new WriteRequest(target, options, submitted, old, time, passes, embedded);
  }

  /// Returns the same write after a patch, whose result has other empty fields than the request.
  WriteRequest afterPatch(ObjectValue patched, OmittedEmptyFields emptyFields) {
    boolean isSameVersion = patched.hasTextAt(target.view().kind().apiVersion(), "apiVersion");
    SubmittedObject next =
        submitted.withInput(
            submitted.input().withAdmissionResult(patched),
            isSameVersion ? emptyFields : OmittedEmptyFields.none());
    return new WriteRequest(
        target, options, next, old, now, passes, embedded.afterAdmissionPatch());
  }

  /// Returns the same write with the texts of its embedded JSON.
  WriteRequest withEmbeddedJson(
      Set<EngineOption> engineOptions, Supplier<Optional<ObjectValue>> stored) {
    List<String> paths = resource().storageConversion().embeddedJsonPaths();
    if (paths.isEmpty()) {
      return this;
    }
    String type = target.request().headers().first("content-type").orElse("");
    boolean isInternal = target.request().raw().client().isInternal();
    WriteFormat format =
        WriteFormat.of(
            type,
            isInternal,
            isIdleApply(),
            engineOptions.contains(EngineOption.PATCHES_ONLY_NAMED_FIELDS));
    boolean writesStatus = !creates() && target.request().subresource().equals("status");
    var request = new EmbeddedJson.Request(format, submitted.input().body(), writesStatus);
    EmbeddedJson texts = EmbeddedJson.of(target.view().schema(), paths, request, old, stored);
    SubmittedObject decoded = submitted.withObject(texts.decoded(submitted.object()));
    return new WriteRequest(target, options, decoded, old, now, passes, texts);
  }

  ServedResource resource() {
    return target.resource();
  }

  /// Returns what the write has established about its object, after its last pass.
  ///
  /// @param validated the object that validation has accepted
  KnownGoodObject result(ObjectValue validated) {
    // Updates accept invalid values that were stored before. Empty fields are not stored, but rules
    // can see them.
    boolean isValid = (creates() || passes.knowsValidObject()) && submitted.emptyFields().isEmpty();
    return passes.result(isValid ? validated : ObjectValue.empty());
  }

  WriteContext context() {
    return new WriteContext(
        target.request().user(),
        target.request().verb().word(),
        target.key(),
        now,
        options.dryRun(),
        this::isIdleApply,
        target.warnings()::add,
        submitted.original(),
        submitted.input());
  }

  /// Returns the request for the admission plugins.
  ///
  /// @param object the new object in the type of the path, such as Scale
  /// @param show converts the stored object to that type
  AdmissionRequest admissionRequest(ObjectValue object, UnaryOperator<ObjectValue> show) {
    WriteOptions.Kind kind = creates() ? WriteOptions.Kind.CREATE : WriteOptions.Kind.UPDATE;
    // The path of a creation has no name.
    RequestTarget named =
        target.key().name().isEmpty() ? target.withName(Metadata.name(submitted.object())) : target;
    return named.admissionRequest(
        creates() ? Operation.CREATE : Operation.UPDATE,
        Optional.of(object),
        creates() ? Optional.empty() : Optional.of(show.apply(old)),
        options.as(kind).toValue(),
        options.dryRun());
  }
}
