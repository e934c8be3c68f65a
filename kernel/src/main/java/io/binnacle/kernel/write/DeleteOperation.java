package io.binnacle.kernel.write;

import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.negotiation.Negotiation;
import io.binnacle.kernel.negotiation.OutputFormat;
import io.binnacle.kernel.operation.DeleteOptions;
import io.binnacle.kernel.operation.EngineOption;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.operation.Operation;
import io.binnacle.kernel.operation.RequestTarget;
import io.binnacle.kernel.rendering.Rendering;
import io.binnacle.kernel.strategy.KindTraits.StrategyOption;
import io.binnacle.kernel.write.ObjectDeleter.DeletionResult;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Set;

/// DELETE of one object.
public final class DeleteOperation implements Operation {
  private final Set<EngineOption> engineOptions;
  private final ObjectDecoder decoder;
  private final ObjectDeleter deleter;
  private final UnsafeDeleter unsafeDeleter;
  private final Rendering rendering;

  public DeleteOperation(
      Set<EngineOption> engineOptions,
      ObjectDecoder decoder,
      ObjectDeleter deleter,
      UnsafeDeleter unsafeDeleter,
      Rendering rendering) {
    this.engineOptions = engineOptions;
    this.decoder = decoder;
    this.deleter = deleter;
    this.unsafeDeleter = unsafeDeleter;
    this.rendering = rendering;
  }

  @Override
  public Response execute(RequestTarget target) {
    OutputFormat format = Negotiation.outputOfWrite(target);
    DeleteOptions options = decoder.deleteOptions(target.request());
    if (options.ignoreReadError()) {
      return rendering.status(format, 200, unsafeDeleter.delete(target, options.dryRun()));
    }
    target.warnings().addAll(target.strategy().deletionWarnings(options.hasPropagationPolicy()));
    DeletionResult result = deleter.delete(target, options);
    int code = respondsAccepted(result, options) ? 202 : 200;
    boolean returnsObject =
        !result.wasDeleted() || target.strategy().traits().has(StrategyOption.RETURNS_DELETED);
    return returnsObject
        ? rendering.writeResult(target, target.view(), format, code, result.object())
        : rendering.status(format, code, successStatus(target, result.object().value()));
  }

  /// Whether the response has the status 202 instead of 200. As upstream, only for an object that
  /// waits for its finalizers, and only if the client sent `orphanDependents: false`.
  private static boolean respondsAccepted(DeletionResult result, DeleteOptions options) {
    return !result.wasDeleted() && options.orphanDependents().filter(o -> !o).isPresent();
  }

  /// The Status for a deletion whose response does not have the object.
  private ObjectValue successStatus(RequestTarget target, ObjectValue object) {
    ObjectValue.Builder details = ObjectValue.builder().put("name", Metadata.name(object));
    String group = target.definition().address().group();
    if (!group.isEmpty()) {
      details.put("group", group);
    }
    details.put("kind", target.definition().address().resource());
    details.put("uid", Metadata.uid(object));
    return ObjectValue.builder()
        .put("kind", "Status")
        .put("apiVersion", "v1")
        .put("metadata", Rendering.statusMetadata(object, engineOptions))
        .put("status", Value.of("Success"))
        .put("details", details.build())
        .build();
  }
}
