package io.binnacle.kernel.write;

import io.binnacle.apimachinery.codec.JsonAsYaml;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.ParsedDocument;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.schema.JsonTypeName;
import io.binnacle.apimachinery.schema.NumberNormalizer;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.negotiation.OutputFormat;
import io.binnacle.kernel.operation.EngineOption;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.operation.ObjectView;
import io.binnacle.kernel.operation.RequestTarget;
import io.binnacle.kernel.operation.WriteResult;
import io.binnacle.kernel.rendering.Rendering;
import io.binnacle.kernel.strategy.KindTraits.StrategyOption;
import io.binnacle.kernel.write.WriteOptions.FieldValidation;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;

/// Server-side apply: PATCH with an apply configuration, of an object or a subresource. Creates a
/// missing object.
public final class ApplyOperation {
  public static final String MEDIA_TYPE = "application/apply-patch+yaml";

  private final ObjectDecoder decoder;
  private final ObjectWriter writer;
  private final WriteSteps steps;
  private final Rendering rendering;
  private final CreateOnUpdateAuthorizer createAuthorizer;

  ApplyOperation(
      ObjectDecoder decoder,
      ObjectWriter writer,
      WriteSteps steps,
      Rendering rendering,
      CreateOnUpdateAuthorizer createAuthorizer) {
    this.decoder = decoder;
    this.writer = writer;
    this.steps = steps;
    this.rendering = rendering;
    this.createAuthorizer = createAuthorizer;
  }

  Response execute(RequestTarget target, OutputFormat format, byte[] body) {
    WriteOptions options = WriteOptions.ofApply(target.request().query());
    ApplyConfiguration configuration =
        new ApplyConfiguration(body, steps.has(EngineOption.CHECKS_PATCH_SYNTAX_FIRST));
    target.request().audit().patched(body);
    ObjectView view = target.view();
    String subresource = target.request().subresource();
    ObjectWriter.Update update =
        new ObjectWriter.Update(
            old -> {
              if (old.isEmpty()) {
                createAuthorizer.check(target);
              }
              return apply(target, options, configuration, old).withNewManagedFields();
            },
            ObjectWriter.Update.ANY_UID,
            subresource.isEmpty()
                || target.strategy().traits().has(StrategyOption.CREATES_ON_UPDATE)
                || target.strategy().traits().has(StrategyOption.CREATES_ON_STATUS_APPLY));
    WriteResult written = writer.update(target, options.as(WriteOptions.Kind.UPDATE), update);
    return rendering.writeResult(target, view, format, written);
  }

  /// Applies the configuration to the object as the path shows it, and decodes the result.
  private SubmittedObject apply(
      RequestTarget target,
      WriteOptions options,
      ApplyConfiguration configuration,
      ObjectValue old) {
    ObjectValue applied =
        steps.serverSideApply(target, options, old, configuration.content().object());
    configuration.reportStrictError(target, options);
    if (applied.equals(old)) {
      return SubmittedObject.of(old);
    }
    SubmittedObject submitted = decode(target, applied);
    ObjectValue object = Metadata.inNamespace(submitted.object(), target.key().namespace());
    if (old.isEmpty() && !Metadata.uid(object).isEmpty()) {
      throw ApiErrors.conflict(
          target.definition().address(),
          target.key().name(),
          "uid mismatch: the provided object specified uid "
              + Metadata.uid(object)
              + ", and no existing object was found");
    }
    Metadata.checkName(object, target.key().name());
    return submitted.withObject(object);
  }

  private SubmittedObject decode(RequestTarget target, ObjectValue applied) {
    ObjectView view = target.view();
    return switch (decoder.decodeApplied(target, applied)) {
      case ObjectDecoder.DecodeResult.Success(SubmittedObject decoded, _) -> decoded;
      case ObjectDecoder.DecodeResult.ConversionFailure(String why) ->
          throw ApiErrors.withoutReason(why);
      case ObjectDecoder.DecodeResult.DecodeFailure(String why) -> {
        String kind =
            view.kind().group() + "/" + view.kind().version() + ", Kind=" + view.kind().kind();
        throw ApiErrors.withoutReason(
            "failed to convert new object ("
                + Metadata.text(applied, "namespace")
                + "/"
                + Metadata.name(applied)
                + "; "
                + kind
                + ") to proper version: unable to convert unstructured object to "
                + kind
                + ": "
                + why);
      }
    };
  }

  /// The apply configuration, parsed on first use: a missing object or permission is reported
  /// before a malformed body. Confined to the request's thread.
  private static final class ApplyConfiguration {
    private final byte[] body;

    /// What error messages call the body.
    private final String subject;

    private Optional<ParsedDocument> checked = Optional.empty();
    private Optional<Content> content = Optional.empty();
    private boolean strictErrorReported;

    /// @param checksSyntax whether to reject malformed YAML now, unless it may be JSON
    ApplyConfiguration(byte[] body, boolean checksSyntax) {
      this.body = body;
      this.subject = checksSyntax ? "patch" : "YAML";
      if (checksSyntax && !beginsWithBrace(body)) {
        checked = Optional.of(parseYaml("error encoding patch: "));
      }
    }

    private static boolean beginsWithBrace(byte[] body) {
      int first = 0;
      while (first < body.length && Character.isWhitespace(body[first])) {
        first++;
      }
      return first < body.length && body[first] == '{';
    }

    /// @param object the configuration
    /// @param strictError the error of strict decoding; empty for none
    record Content(ObjectValue object, String strictError) {}

    Content content() {
      if (content.isEmpty()) {
        content = Optional.of(decode());
      }
      return content.get();
    }

    private Content decode() {
      ParsedDocument parsed = checked.orElseGet(this::parse);
      return switch (NumberNormalizer.normalize(parsed.value())) {
        case ObjectValue object -> new Content(object, String.join(", ", parsed.strictErrors()));
        case NullValue _ -> new Content(ObjectValue.empty(), "");
        default ->
            throw ApiErrors.badRequest(
                "error decoding "
                    + subject
                    + ": error unmarshaling JSON: while decoding JSON: json: cannot unmarshal "
                    + JsonTypeName.of(parsed.value())
                    + " into Go value of type map[string]interface {}");
      };
    }

    /// Most clients send JSON, which the JSON parser reads faster. The result and the errors are
    /// those of the YAML parser.
    private ParsedDocument parse() {
      if (body.length > 0 && body[0] == '{' && JsonAsYaml.readsAlike(body)) {
        try {
          ParsedDocument json = BodyParser.json(body);
          if (json.strictErrors().isEmpty()) {
            return json;
          }
        } catch (MalformedException _) {
          // Not JSON, but perhaps YAML that begins with a brace.
        }
      }
      return parseYaml("error decoding " + subject + ": error converting YAML to JSON: ");
    }

    private ParsedDocument parseYaml(String errorPrefix) {
      try {
        return BodyParser.yaml(body);
      } catch (MalformedException malformed) {
        throw ApiErrors.badRequest(errorPrefix + malformed.getMessage());
      }
    }

    /// Refuses the request or warns if strict decoding found an error. Warns only once, although
    /// the apply is repeated after a conflict.
    void reportStrictError(RequestTarget target, WriteOptions options) {
      String strictError = content().strictError();
      if (strictError.isEmpty() || strictErrorReported) {
        return;
      }
      String error = "error converting YAML to JSON: " + strictError;
      switch (options.fieldValidation()) {
        case STRICT ->
            throw ApiErrors.badRequest("error strict decoding " + subject + ": " + error);
        case WARN -> target.warnings().addDecodingErrors(List.of(error));
        case IGNORE -> {}
      }
      strictErrorReported = options.fieldValidation() == FieldValidation.WARN;
    }
  }
}
