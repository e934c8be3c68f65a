package io.binnacle.dashboard;

import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.ParsedDocument;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apimachinery.codec.YamlWriter;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.operation.OperationRequest;
import io.binnacle.kernel.operation.QueryParameters;
import io.binnacle.kernel.operation.Verb;
import io.binnacle.memory.ObjectMemory;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Objects;

/// An update with the YAML from the dashboard's editor. The user can paste any text, so the
/// parameters `ifUid` and `ifResourceVersion` say which version of the object it replaces.
final class EditedManifest {
  private EditedManifest() {}

  /// Returns the request with the preconditions in its object; unchanged if it has none.
  ///
  /// @throws ApiException 400 unless the body is one YAML document. The API ignores further ones
  static OperationRequest withPreconditions(OperationRequest request) {
    String version = QueryParameters.text(request.query(), "ifResourceVersion");
    if (request.verb() != Verb.UPDATE || version.isEmpty()) {
      return request;
    }
    String uid = QueryParameters.text(request.query(), "ifUid");
    byte[] body =
        YamlWriter.write(
            parse(request.body().read())
                .withAt(Value.of(version), "metadata", "resourceVersion")
                .withAt(Value.of(uid), "metadata", "uid"));
    return request.withBody(() -> body);
  }

  private static ObjectValue parse(byte[] yaml) {
    ObjectMemory.reserveToParseText(yaml, /* isJson= */ false);
    ParsedDocument document;
    try {
      document = YamlReader.parseFile(yaml);
    } catch (MalformedException e) {
      throw ApiErrors.badRequest(Objects.requireNonNull(e.getMessage()));
    }
    if (!document.strictErrors().isEmpty()) {
      throw ApiErrors.badRequest(String.join("; ", document.strictErrors()));
    }
    if (!(document.value() instanceof ObjectValue object) || object.object("metadata").isEmpty()) {
      throw ApiErrors.badRequest("the text is not a Kubernetes object: it has no metadata");
    }
    ObjectMemory.reserveFor(object, ObjectValue.empty());
    return object;
  }
}
