package io.binnacle.cel;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.KubernetesVersion;
import java.util.HashMap;
import java.util.Map;

/// Creates the CEL environment for selectors of devices in dynamic resource allocation. Their
/// variable is `device`, and its type limits the sizes of all parts.
public final class DeviceVariables {
  private static final long MAX_ATTRIBUTES = 32;
  private static final long MAX_DOMAIN_LENGTH = 63;
  private static final long MAX_ID_LENGTH = 32;
  private static final long MAX_DRIVER_LENGTH = 63;
  private static final long MAX_VALUE_LENGTH = 64;
  private static final DeclaredType DOMAIN = string(MAX_DOMAIN_LENGTH);
  private static final DeclaredType ID = string(MAX_ID_LENGTH);
  private static final DeclaredType ATTRIBUTE =
      new DeclaredType.SimpleType("any", MAX_VALUE_LENGTH, 1);

  private static final DeclaredType DEVICE = device(/* canBeShared= */ true);
  private static final DeclaredType EXCLUSIVE_DEVICE = device(/* canBeShared= */ false);

  private DeviceVariables() {}

  private static DeclaredType device(boolean canBeShared) {
    Map<String, DeclaredType> fields = new HashMap<>();
    fields.put("driver", string(MAX_DRIVER_LENGTH));
    fields.put("attributes", byDomainAndId(ATTRIBUTE));
    fields.put("capacity", byDomainAndId(ScalarTypes.QUANTITY));
    if (canBeShared) {
      fields.put("allowMultipleAllocations", new DeclaredType.SimpleType("bool", 1, 4));
    }
    return DeclaredType.ObjectType.of("kubernetes.DRADevice", fields);
  }

  private static DeclaredType string(long maxLength) {
    return new DeclaredType.SimpleType("string", maxLength, 2);
  }

  /// Returns the type of a map from which values are read as `map[domain][id]`, such as
  /// `device.attributes`.
  private static DeclaredType byDomainAndId(DeclaredType value) {
    DeclaredType inner = new DeclaredType.MapType(ID, value, MAX_ATTRIBUTES);
    return new DeclaredType.MapType(DOMAIN, inner, MAX_ATTRIBUTES);
  }

  /// Returns the environment of stored selectors, which keep working if a feature is disabled.
  public static Environment environment(KubernetesVersion version) {
    return Environment.of(version, Map.of("device", DEVICE), Environment.Extra.BIND_MACRO);
  }

  /// Returns the environment of selectors that a client writes.
  public static Environment environmentOfNewSelectors(KubernetesFeatures features) {
    DeclaredType device =
        FeatureGate.DRA_CONSUMABLE_CAPACITY.isEnabledIn(features) ? DEVICE : EXCLUSIVE_DEVICE;
    return Environment.of(
        features.version(), Map.of("device", device), Environment.Extra.BIND_MACRO);
  }
}
