package io.binnacle.kernel.validation;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.kernel.validation.apps.AppsRules;
import io.binnacle.kernel.validation.autoscaling.AutoscalerRules;
import io.binnacle.kernel.validation.batch.BatchRules;
import io.binnacle.kernel.validation.coordination.CoordinationRules;
import io.binnacle.kernel.validation.core.CoreRules;
import io.binnacle.kernel.validation.definition.CustomResourceDefinitionRules;
import io.binnacle.kernel.validation.device.DynamicResourceAllocationRules;
import io.binnacle.kernel.validation.flow.FlowControlRules;
import io.binnacle.kernel.validation.network.NetworkRules;
import io.binnacle.kernel.validation.pod.PodKindRules;
import io.binnacle.kernel.validation.policy.DisruptionBudgetRules;
import io.binnacle.kernel.validation.policy.PriorityClassRules;
import io.binnacle.kernel.validation.policy.RuntimeClassRules;
import io.binnacle.kernel.validation.rbac.RbacRules;
import io.binnacle.kernel.validation.registration.RegistrationRules;
import io.binnacle.kernel.validation.storage.StorageRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The validation rules of the built-in kinds, by `resource.group`. Pure.
public final class BuiltInRules {
  private static final KindRules NONE = object -> {};
  private static final Map<String, KindRules> RULES = rules();

  private BuiltInRules() {}

  private static Map<String, KindRules> rules() {
    Map<String, KindRules> rules = new HashMap<>();
    rules.putAll(AppsRules.all());
    rules.putAll(BatchRules.all());
    rules.putAll(CoordinationRules.all());
    rules.putAll(CoreRules.all());
    rules.putAll(NetworkRules.all());
    rules.putAll(AutoscalerRules.all());
    rules.putAll(RbacRules.all());
    rules.put("poddisruptionbudgets.policy", new DisruptionBudgetRules());
    rules.put("priorityclasses.scheduling.k8s.io", new PriorityClassRules());
    rules.put("runtimeclasses.node.k8s.io", new RuntimeClassRules());
    rules.putAll(StorageRules.all());
    rules.putAll(FlowControlRules.all());
    rules.putAll(RegistrationRules.all());
    rules.putAll(CustomResourceDefinitionRules.all());
    rules.putAll(DynamicResourceAllocationRules.all());
    rules.putAll(PodKindRules.all());
    return Map.copyOf(rules);
  }

  private static KindRules of(String qualifiedResource) {
    return RULES.getOrDefault(qualifiedResource, NONE);
  }

  /// Validates a new object.
  ///
  /// @param shown the object as error messages print it
  public static List<FieldError> validateCreate(
      String qualifiedResource, ObjectValue object, ObjectValue shown) {
    List<FieldError> errors = new ArrayList<>();
    of(qualifiedResource).validateCreate(ValidatedField.root(object, shown, errors));
    return errors;
  }

  /// Validates a changed object.
  ///
  /// @param subresource the subresource that is written; empty for the object itself
  /// @param shown the object as error messages print it
  public static List<FieldError> validateUpdate(
      String qualifiedResource,
      String subresource,
      ObjectValue object,
      ObjectValue shown,
      ObjectValue old) {
    List<FieldError> errors = new ArrayList<>();
    ValidatedField root = ValidatedField.root(object, shown, errors);
    if (subresource.isEmpty() || subresource.equals("scale")) {
      of(qualifiedResource).validateUpdate(root, old);
    } else {
      of(qualifiedResource).validateSubresourceUpdate(subresource, root, old);
    }
    return errors;
  }
}
