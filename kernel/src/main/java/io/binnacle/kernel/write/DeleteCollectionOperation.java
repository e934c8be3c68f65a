package io.binnacle.kernel.write;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.negotiation.Negotiation;
import io.binnacle.kernel.negotiation.OutputFormat;
import io.binnacle.kernel.operation.DeleteOptions;
import io.binnacle.kernel.operation.EngineOption;
import io.binnacle.kernel.operation.Operation;
import io.binnacle.kernel.operation.RequestTarget;
import io.binnacle.kernel.read.CollectionOptions;
import io.binnacle.kernel.read.ListOperation;
import io.binnacle.kernel.read.SelectionPredicate;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.kernel.rendering.ListPage;
import io.binnacle.kernel.rendering.ListRendering;
import io.binnacle.spi.model.KubernetesVersion;
import java.util.Set;

/// DELETE of a collection: deletes each selected object.
public final class DeleteCollectionOperation implements Operation {
  private final Set<EngineOption> engineOptions;
  private final KubernetesVersion version;
  private final ObjectDecoder decoder;
  private final ListOperation lists;
  private final ObjectDeleter deleter;
  private final ListRendering rendering;

  public DeleteCollectionOperation(
      Set<EngineOption> engineOptions,
      KubernetesVersion version,
      ObjectDecoder decoder,
      ListOperation lists,
      ObjectDeleter deleter,
      ListRendering rendering) {
    this.engineOptions = engineOptions;
    this.version = version;
    this.decoder = decoder;
    this.lists = lists;
    this.deleter = deleter;
    this.rendering = rendering;
  }

  @Override
  public Response execute(RequestTarget target) {
    OutputFormat format = Negotiation.output(target);
    // Checked first: nothing is deleted when the response cannot be written.
    ListRendering.requireList(target, format.shape());
    CollectionOptions options = CollectionOptions.of(target.request().query());
    SelectionPredicate selection = SelectionPredicate.of(version, engineOptions, target, options);
    DeleteOptions deletion = decoder.deleteOptions(target.request());
    deletion.requireValidForCollection();
    target.warnings().addAll(target.strategy().deletionWarnings(deletion.hasPropagationPolicy()));
    ListPage page = lists.page(target, options, selection);
    for (ObjectVersion object : page.objects()) {
      deleteIfPresent(target.withName(object.key().name()), deletion);
    }
    return rendering.list(target, format, page);
  }

  /// Deletes an object unless it is gone already.
  private void deleteIfPresent(RequestTarget target, DeleteOptions options) {
    try {
      deleter.delete(target, options);
    } catch (ApiException failed) {
      if (!failed.status().reason().equals("NotFound")) {
        throw failed;
      }
    }
  }
}
