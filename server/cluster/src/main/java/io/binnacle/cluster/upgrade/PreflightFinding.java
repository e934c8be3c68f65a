package io.binnacle.cluster.upgrade;

import io.binnacle.spi.value.ObjectValue;

/// Something that an administrator should know before a [VersionStep].
///
/// @param check identifies the check, for scripts
/// @param isBlocker whether it prevents the step
public record PreflightFinding(String check, boolean isBlocker, String message) {
  public ObjectValue toJson() {
    return ObjectValue.builder().put("check", check).put("message", message).build();
  }
}
