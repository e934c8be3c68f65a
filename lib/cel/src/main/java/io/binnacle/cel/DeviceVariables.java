package io.binnacle.cel;

import io.binnacle.spi.model.KubernetesVersion;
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

  private static final DeclaredType DEVICE =
      DeclaredType.ObjectType.of(
          "kubernetes.DRADevice",
          Map.of(
              "driver", string(MAX_DRIVER_LENGTH),
              "allowMultipleAllocations", new DeclaredType.SimpleType("bool", 1, 4),
              "attributes", byDomainAndId(ATTRIBUTE),
              "capacity", byDomainAndId(ScalarTypes.QUANTITY)));

  private DeviceVariables() {}

  private static DeclaredType string(long maxLength) {
    return new DeclaredType.SimpleType("string", maxLength, 2);
  }

  /// Returns the type of a map from which values are read as `map[domain][id]`, such as
  /// `device.attributes`.
  private static DeclaredType byDomainAndId(DeclaredType value) {
    DeclaredType inner = new DeclaredType.MapType(ID, value, MAX_ATTRIBUTES);
    return new DeclaredType.MapType(DOMAIN, inner, MAX_ATTRIBUTES);
  }

  public static Environment environment(KubernetesVersion version) {
    return Environment.of(version, Map.of("device", DEVICE), Environment.Extra.BIND_MACRO);
  }
}
