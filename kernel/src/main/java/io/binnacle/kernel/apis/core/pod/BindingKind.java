package io.binnacle.kernel.apis.core.pod;

import static io.binnacle.kernel.operation.Verb.CREATE;

import io.binnacle.kernel.apis.kind.ApiDependencies;
import io.binnacle.kernel.apis.kind.KindDefinition;
import io.binnacle.kernel.operation.BindingOperation;
import io.binnacle.kernel.operation.Operation;
import io.binnacle.kernel.operation.ResourceEngine;

/// The kind Binding of `v1`.
public final class BindingKind {
  public static final KindDefinition DEFINITION =
      KindDefinition.namespaced("v1", "Binding", "bindings")
          .verbs(CREATE)
          .operation(CREATE, BindingKind::operation)
          .build();

  private BindingKind() {}

  static Operation operation(ApiDependencies server) {
    ResourceEngine engine = server.engine();
    return new BindingOperation(
        engine.catalog(), engine.decoder(), engine.store(), engine.steps(), engine.rendering());
  }
}
