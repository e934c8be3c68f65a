package io.binnacle.kernel.write;

import io.binnacle.kernel.exchange.RequestBody;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.negotiation.Negotiation;
import io.binnacle.kernel.negotiation.OutputFormat;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.operation.ObjectView;
import io.binnacle.kernel.operation.Operation;
import io.binnacle.kernel.operation.RequestTarget;
import io.binnacle.kernel.rendering.Rendering;
import io.binnacle.kernel.strategy.KindTraits.StrategyOption;
import io.binnacle.spi.value.ObjectValue;

/// PUT of an object or subresource.
public final class UpdateOperation implements Operation {
  private final ObjectDecoder decoder;
  private final ObjectWriter writer;
  private final Rendering rendering;
  private final CreateOnUpdateAuthorizer authorizer;

  public UpdateOperation(
      ObjectDecoder decoder,
      ObjectWriter writer,
      Rendering rendering,
      CreateOnUpdateAuthorizer authorizer) {
    this.decoder = decoder;
    this.writer = writer;
    this.rendering = rendering;
    this.authorizer = authorizer;
  }

  @Override
  public Response execute(RequestTarget target) {
    OutputFormat format = Negotiation.outputOfWrite(target);
    RequestBody body = target.request().body().received();
    WriteOptions options = WriteOptions.of(WriteOptions.Kind.UPDATE, target.request().query());
    OutputFormat.Encoding encoding = Negotiation.bodyEncoding(target.request());
    ObjectView view = target.view();
    SubmittedObject submitted =
        decoder.decode(target, view, encoding, body, options.fieldValidation());
    ObjectValue object = Metadata.inNamespace(submitted.object(), target.key().namespace());
    Metadata.checkName(object, target.key().name());
    ObjectValue changed = Metadata.withDistinctOwners(object, target.warnings());
    ObjectWriter.Update update =
        new ObjectWriter.Update(
            old -> {
              if (old.isEmpty()) {
                authorizer.check(target);
              }
              return submitted.withObject(changed);
            },
            view.isWholeObject() ? Metadata.uid(changed) : ObjectWriter.Update.ANY_UID,
            target.strategy().traits().has(StrategyOption.CREATES_ON_UPDATE));
    return rendering.writeResult(target, view, format, writer.update(target, options, update));
  }
}
