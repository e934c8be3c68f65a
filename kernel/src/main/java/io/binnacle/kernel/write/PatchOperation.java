package io.binnacle.kernel.write;

import io.binnacle.apimachinery.codec.DecoderInput;
import io.binnacle.apimachinery.codec.GoValues;
import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.ParsedDocument;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.patch.JsonPatch;
import io.binnacle.apimachinery.patch.MergePatch;
import io.binnacle.apimachinery.patch.StrategicMergePatch;
import io.binnacle.apimachinery.schema.NumberNormalizer;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.apimachinery.schema.TypeMetaErrors;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.negotiation.Negotiation;
import io.binnacle.kernel.negotiation.OutputFormat;
import io.binnacle.kernel.operation.EngineOption;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.operation.ObjectView;
import io.binnacle.kernel.operation.Operation;
import io.binnacle.kernel.operation.RequestTarget;
import io.binnacle.kernel.operation.WriteResult;
import io.binnacle.kernel.rendering.Rendering;
import io.binnacle.kernel.write.WriteOptions.FieldValidation;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/// PATCH of an object or subresource. Server-side apply is in [ApplyOperation].
public final class PatchOperation implements Operation {
  public static final String JSON_PATCH = "application/json-patch+json";
  public static final String MERGE_PATCH = "application/merge-patch+json";
  public static final String STRATEGIC_MERGE_PATCH = "application/strategic-merge-patch+json";

  private static final List<String> MEDIA_TYPES =
      List.of(JSON_PATCH, MERGE_PATCH, STRATEGIC_MERGE_PATCH, ApplyOperation.MEDIA_TYPE);

  /// Without strategic merge patches: these need a Go type, which custom resources do not have.
  private static final List<String> CUSTOM_RESOURCE_MEDIA_TYPES =
      List.of(JSON_PATCH, MERGE_PATCH, ApplyOperation.MEDIA_TYPE);

  private static final GroupVersionKind NO_KIND = new GroupVersionKind("", "", "");

  private final ObjectDecoder decoder;
  private final ObjectWriter writer;
  private final Rendering rendering;
  private final boolean checksSyntaxFirst;
  private final ApplyOperation apply;

  public PatchOperation(
      ObjectDecoder decoder,
      ObjectWriter writer,
      WriteSteps steps,
      Rendering rendering,
      CreateOnUpdateAuthorizer createAuthorizer) {
    this.decoder = decoder;
    this.writer = writer;
    this.rendering = rendering;
    this.checksSyntaxFirst = steps.has(EngineOption.CHECKS_PATCH_SYNTAX_FIRST);
    this.apply = new ApplyOperation(decoder, writer, steps, rendering, createAuthorizer);
  }

  @Override
  public Response execute(RequestTarget target) {
    boolean isCustomResource = target.resource().goType().isEmpty();
    String type =
        Negotiation.patchMediaType(
            target, isCustomResource ? CUSTOM_RESOURCE_MEDIA_TYPES : MEDIA_TYPES);
    OutputFormat format = Negotiation.outputOfWrite(target);
    byte[] body = target.request().body().read();
    if (type.equals(ApplyOperation.MEDIA_TYPE)) {
      return apply.execute(target, format, body);
    }
    WriteOptions options = WriteOptions.of(WriteOptions.Kind.PATCH, target.request().query());
    Optional<ParsedDocument> checked = checksSyntaxFirst ? checkSyntax(body) : Optional.empty();
    target.request().audit().patched(body);
    // Built on first use: a missing object is reported before the errors that remain.
    AtomicReference<Optional<Patch>> patch = new AtomicReference<>(Optional.empty());
    ObjectView view = target.view();
    ObjectWriter.Update update =
        ObjectWriter.Update.ofExisting(
            old -> {
              Patch parsedPatch =
                  patch
                      .get()
                      .orElseGet(() -> Patch.of(type, checked, body, options.fieldValidation()));
              patch.set(Optional.of(parsedPatch));
              SubmittedObject patched =
                  applyPatch(target, options, parsedPatch, view.showWithFieldManagers(old));
              return withCheckedKey(
                  target, patched.withInput(DecoderInput.of(() -> body), patched.emptyFields()));
            });
    WriteResult written = writer.update(target, options.as(WriteOptions.Kind.UPDATE), update);
    return rendering.writeResult(target, view, format, written);
  }

  /// Returns the parsed patch; empty if it has an error that is reported only when it is applied.
  private static Optional<ParsedDocument> checkSyntax(byte[] body) {
    try {
      return Optional.of(BodyParser.json(body));
    } catch (MalformedException malformed) {
      if (malformed.tooLargeNumber().isPresent()) {
        return Optional.empty();
      }
      throw ApiErrors.badRequest("invalid JSON patch");
    }
  }

  /// A parsed patch.
  ///
  /// @param patcher applies the patch to an object
  /// @param strictErrors the errors of strict decoding
  /// @param quoted the patch for error messages if it is a strategic merge patch; empty for the
  ///   other types, whose messages quote the patched object
  private record Patch(Patcher patcher, List<String> strictErrors, String quoted) {

    @FunctionalInterface
    interface Patcher {
      Value apply(ObjectValue object, StructSchema schema);
    }

    boolean isStrategicMergePatch() {
      return !quoted.isEmpty();
    }

    /// @param checked the body, if it is already parsed
    static Patch of(
        String type, Optional<ParsedDocument> checked, byte[] body, FieldValidation validation) {
      boolean unvalidated = validation == FieldValidation.IGNORE;
      ParsedDocument parsed = checked.orElseGet(() -> parse(type, body, unvalidated));
      List<String> strictErrors =
          parsed.duplicates().stream()
              .map(path -> "duplicate field " + FieldError.quote(path))
              .toList();
      return switch (type) {
        case JSON_PATCH -> {
          JsonPatch patch =
              unvalidated ? JsonPatch.ofUnvalidated(parsed.value()) : JsonPatch.of(parsed.value());
          List<String> errors =
              unvalidated || (strictErrors.isEmpty() && patch.unknownFields().isEmpty())
                  ? List.of()
                  : JsonReader.strictErrors(body, patch.unknownFields());
          yield new Patch(
              (object, _) -> patch.apply(object),
              errors.stream().map(error -> "json patch " + error).toList(),
              "");
        }
        case STRATEGIC_MERGE_PATCH -> {
          // As a merge key, `80.0` does not match `80`.
          Value typed = NumberNormalizer.normalizeKeepingTypes(parsed.value(), NullValue.NULL);
          ObjectValue patch = StrategicMergePatch.parse(typed);
          yield new Patch(
              (object, schema) ->
                  NumberNormalizer.normalize(
                      StrategicMergePatch.apply(object, patch, schema), object),
              strictErrors,
              GoValues.format(patch));
        }
        default ->
            unvalidated
                ? new Patch(
                    (object, _) -> MergePatch.applyUnvalidated(object, parsed.value()),
                    strictErrors,
                    "")
                : new Patch(
                    (object, _) -> MergePatch.apply(object, parsed.value()), strictErrors, "");
      };
    }

    private static ParsedDocument parse(String type, byte[] body, boolean unvalidated) {
      try {
        return BodyParser.json(body);
      } catch (MalformedException malformed) {
        String target = type.equals(JSON_PATCH) ? "struct field jsonPatchOp.value" : "value";
        String why =
            malformed
                .tooLargeNumber()
                .map(
                    number ->
                        "json: cannot unmarshal number %s into Go %s of type float64"
                            .formatted(number, target))
                .orElse(String.valueOf(malformed.getMessage()));
        // "Invalid JSON Patch" is the error of upstream's library for merge patches too.
        throw ApiErrors.badRequest(
            type.equals(MERGE_PATCH) && unvalidated
                ? "Invalid JSON Patch"
                : type.equals(STRATEGIC_MERGE_PATCH) || unvalidated
                    ? why
                    : "error decoding patch: " + why);
      }
    }
  }

  /// Checks that the patched object still has the name and the namespace of the path.
  private static SubmittedObject withCheckedKey(RequestTarget target, SubmittedObject patched) {
    ObjectValue object = Metadata.inNamespace(patched.object(), target.key().namespace());
    Metadata.checkName(object, target.key().name());
    return patched.withObject(object);
  }

  private SubmittedObject applyPatch(
      RequestTarget target, WriteOptions options, Patch patch, ObjectValue shown) {
    ObjectView view = target.view();
    Value raw = patch.patcher().apply(shown, view.schema());
    if (!(raw instanceof ObjectValue object)) {
      throw invalid(patch, view, shown, TypeMetaErrors.notAnObject(raw));
    }
    ObjectDecoder.DecodeResult result =
        patch.isStrategicMergePatch()
            ? decoder.decodeMerged(target, object)
            : decoder.decodePatched(target, object);
    return switch (result) {
      case ObjectDecoder.DecodeResult.DecodeFailure(String why) ->
          throw invalid(patch, view, shown, why);
      case ObjectDecoder.DecodeResult.ConversionFailure(String why) ->
          throw patch.isStrategicMergePatch()
              ? ApiErrors.withoutReason(why)
              : invalid(patch, view, shown, why);
      case ObjectDecoder.DecodeResult.Success(SubmittedObject decoded, List<String> found) -> {
        List<String> strictErrors = new ArrayList<>(patch.strictErrors());
        strictErrors.addAll(found);
        if (!strictErrors.isEmpty() && options.fieldValidation() == FieldValidation.STRICT) {
          throw invalid(
              patch, view, shown, "strict decoding error: " + String.join(", ", strictErrors));
        }
        if (options.fieldValidation() == FieldValidation.WARN) {
          target.warnings().addDecodingErrors(strictErrors);
        }
        yield decoded;
      }
    };
  }

  /// The error for an invalid patch. Upstream quotes the patched object, or the patch itself if it
  /// is a strategic merge patch.
  private static ApiException invalid(Patch patch, ObjectView view, ObjectValue shown, String why) {
    String quoted = patch.quoted();
    if (quoted.isEmpty() && view.isUnstructured()) {
      quoted = GoValues.json(patch.patcher().apply(shown, view.schema()));
    } else if (quoted.isEmpty()) {
      quoted =
          JsonWriter.text(
              patch.patcher().apply(MetadataOrder.asInGo(shown, view.schema()), view.schema()));
    }
    return ApiErrors.invalid(
        NO_KIND, "", List.of(FieldError.invalid("patch", FieldError.quote(quoted), why)));
  }
}
