package io.binnacle.kernel.catalog;

import io.binnacle.spi.value.ObjectValue;

/// Converts the objects of a resource to what its subresource `scale` shows, and back. Pure.
public interface ScaleConversion {
  /// Returns the scale of a stored object.
  ObjectValue show(ObjectValue stored);

  /// Like [#show], for validating admission: an object without a number of replicas has 0.
  default ObjectValue showForValidation(ObjectValue stored) {
    return show(stored);
  }

  /// Like [#show], with the `managedFields` that writes need.
  ObjectValue showWithFieldManagers(ObjectValue stored);

  /// Returns the object to store after a client has changed its scale.
  ObjectValue merge(ObjectValue shown, ObjectValue stored);
}
