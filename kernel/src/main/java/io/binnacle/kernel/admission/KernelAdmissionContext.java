package io.binnacle.kernel.admission;

import io.binnacle.apimachinery.schema.IllTypedException;
import io.binnacle.apimachinery.schema.NormalizedObject;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.metrics.MatchConditionMeter;
import io.binnacle.kernel.metrics.MetricRegistry;
import io.binnacle.spi.admission.AdmissionContext;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.value.ObjectValue;

/// The context for admission plugins in the kernel, with methods that the SPI does not have.
public interface KernelAdmissionContext extends AdmissionContext {

  /// Returns the request with the resource that the client addressed, and with its objects as they
  /// were before mutating admission.
  AdmissionRequest original();

  /// Returns the registry for the plugin's own metrics.
  MetricRegistry metricRegistry();

  /// Returns the metrics of a webhook's `matchConditions`.
  ///
  /// @param name the webhook's name
  MatchConditionMeter webhookConditions(String name);

  /// Returns the metrics of a policy's `matchConditions`.
  ///
  /// @param name the policy's name
  MatchConditionMeter policyConditions(String name);

  /// Returns the current resources.
  ResourceCatalog resources();

  /// Decodes an object that the plugin made for a request: drops the fields that its Go type does
  /// not have, and sets defaults.
  ///
  /// @return the object and the dropped fields
  /// @throws IllTypedException when a value has another type than its field
  NormalizedObject decode(AdmissionRequest request, ObjectValue document) throws IllTypedException;
}
