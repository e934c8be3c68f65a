package io.binnacle.admissionpolicy;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ObjectValue;

/// Everything that the compiled expressions of a policy depend on.
record CompiledPolicyKey(KubernetesVersion version, String specHash) {
  static CompiledPolicyKey of(KubernetesVersion version, ObjectValue spec) {
    return new CompiledPolicyKey(version, Sha256.hex(JsonWriter.write(spec)));
  }
}
