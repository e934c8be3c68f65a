package io.binnacle.apis.core.pod;

import static io.binnacle.kernel.operation.Verb.CREATE;

import io.binnacle.apis.kind.ApiDependencies;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.engine.ResourceEngine;
import io.binnacle.kernel.operation.Operation;

/// The kind Binding of `v1`.
public final class BindingKind {
  private BindingKind() {}

  public static KindBuilder definition() {
    return KindDefinition.namespaced("v1", "Binding", "bindings")
        .verbs(CREATE)
        .operation(CREATE, BindingKind::operation);
  }

  static Operation operation(ApiDependencies server) {
    ResourceEngine engine = server.engine();
    return new BindingOperation(
        engine.catalog(), engine.decoder(), engine.store(), engine.steps(), engine.rendering());
  }
}
