package io.binnacle.kernel.write;

import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.exchange.Restoration;
import io.binnacle.kernel.negotiation.Negotiation;
import io.binnacle.kernel.negotiation.OutputFormat;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.operation.Operation;
import io.binnacle.kernel.operation.RequestTarget;
import io.binnacle.kernel.operation.WriteResult;
import io.binnacle.kernel.rendering.Rendering;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// POST of an object to its collection.
public final class CreateOperation implements Operation {
  private final ObjectDecoder decoder;
  private final ObjectWriter writer;
  private final Rendering rendering;

  public CreateOperation(ObjectDecoder decoder, ObjectWriter writer, Rendering rendering) {
    this.decoder = decoder;
    this.writer = writer;
    this.rendering = rendering;
  }

  @Override
  public Response execute(RequestTarget target) {
    OutputFormat format = Negotiation.outputOfWrite(target);
    CreateRequest create = CreateRequest.read(target, decoder);
    Optional<Restoration.Origin> origin = Restoration.origin();
    if (origin.isPresent()) {
      ObjectValue exported = create.objectInNamespace(target);
      WriteResult restored =
          writer.restore(
              target.withName(Metadata.name(exported)),
              create.options(),
              create.submitted().withObject(exported),
              origin.get());
      return rendering.writeResult(target, target.view(), format, restored);
    }
    ObjectValue object = create.withoutSystemFields().objectInNamespace(target);
    object = Metadata.withDistinctOwners(object, target.warnings());
    WriteResult written =
        writer.create(
            target.withName(Metadata.name(object)),
            create.options(),
            create.submitted().withObject(object));
    return rendering.writeResult(target, target.view(), format, written);
  }
}
