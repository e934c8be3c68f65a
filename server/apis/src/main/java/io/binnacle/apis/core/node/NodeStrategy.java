package io.binnacle.apis.core.node;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// The strategy for Nodes: field selectors can use `spec.unschedulable`.
record NodeStrategy(KindTraits traits, KubernetesFeatures features) implements Strategy {
  private static final String[] USER_NAMESPACE = {"status", "nodeInfo", "runningInUserNamespace"};

  /// Unlike other gated fields, `runningInUserNamespace` is kept on creation, as upstream does.
  @Override
  public ObjectValue prepareForStatus(ObjectValue object, ObjectValue old, WriteContext context) {
    ObjectValue node = Strategy.super.prepareForStatus(object, old, context);
    return FeatureGate.KUBELET_IN_USER_NAMESPACE.isEnabledIn(features)
            || old.at(USER_NAMESPACE).isPresent()
        ? node
        : node.withoutAt(USER_NAMESPACE);
  }

  @Override
  public Optional<String> selectableField(ObjectValue object, String field) {
    return field.equals("spec.unschedulable")
        ? Optional.of(Boolean.toString(object.flag("spec", "unschedulable")))
        : Optional.empty();
  }
}
