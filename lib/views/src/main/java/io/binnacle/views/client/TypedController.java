package io.binnacle.views.client;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.ObjectKey;

/// A [Controller] that reconciles with a [TypedClient].
public interface TypedController extends Controller {
  /// Reconciles an object, as [Controller#reconcile] describes.
  Result reconcile(ObjectKey key, TypedClient client) throws SpiException, InterruptedException;

  @Override
  default Result reconcile(ObjectKey key, ControllerClient client)
      throws SpiException, InterruptedException {
    return reconcile(key, new TypedClient(client));
  }
}
