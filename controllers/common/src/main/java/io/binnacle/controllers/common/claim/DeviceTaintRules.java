package io.binnacle.controllers.common.claim;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.resource.v1.DeviceTaintRule;
import io.binnacle.views.resource.v1.DeviceTaintSelector;
import java.util.List;
import java.util.Optional;

/// The DeviceTaintRules of a cluster, by which administrators taint devices. Thread-safe.
///
/// @param informer empty if the control plane does not serve the kind, or its feature gate is
///   disabled
public record DeviceTaintRules(Optional<TypedInformer<DeviceTaintRule>> informer) {

  public static DeviceTaintRules of(PluginContext context) {
    KubernetesFeatures features = context.kubernetesFeatures();
    return new DeviceTaintRules(
        FeatureGate.DRA_DEVICE_TAINT_RULES.isEnabledIn(features)
                && features.servesAnyVersionOf(DeviceTaintRule.TYPE.resource())
            ? Optional.of(TypedInformer.of(context, DeviceTaintRule.TYPE))
            : Optional.empty());
  }

  public boolean areServed() {
    return informer.isPresent();
  }

  public List<DeviceTaintRule> list() {
    return informer.map(TypedInformer::list).orElse(List.of());
  }

  public Optional<DeviceTaintRule> get(String name) {
    return informer.flatMap(rules -> rules.get("", name));
  }

  /// Whether a rule taints a device. An empty selector selects all devices, and an absent one none.
  public static boolean selects(DeviceTaintRule rule, String driver, String pool, String device) {
    return selectsPool(rule, driver, pool)
        && rule.spec().deviceSelector().device().orElse(device).equals(device);
  }

  /// Whether a rule taints any device that a pool could have.
  public static boolean selectsPool(DeviceTaintRule rule, String driver, String pool) {
    DeviceTaintSelector selector = rule.spec().deviceSelector();
    return selector.isPresent()
        && selector.driver().orElse(driver).equals(driver)
        && selector.pool().orElse(pool).equals(pool);
  }
}
