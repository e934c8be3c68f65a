package io.binnacle.controllers.hollownode.kubelet;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.value.ObjectValue;
import java.util.LinkedHashMap;
import java.util.Map;

/// The environment variables of a container.
final class Environment {
  private Environment() {}

  /// Returns the variables that the pod itself specifies; those from ConfigMaps and Secrets are
  /// missing.
  static Map<String, String> of(Container container) {
    ObjectValue pod = container.pod();
    Map<String, String> variables = new LinkedHashMap<>();
    variables.put("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
    variables.put("HOSTNAME", pod.text("spec", "hostname").orElseGet(() -> ObjectMeta.name(pod)));
    variables.put("HOME", "/root");
    for (ObjectValue variable : container.spec().objects("env")) {
      variable
          .text("value")
          .or(
              () ->
                  variable
                      .text("valueFrom", "fieldRef", "fieldPath")
                      .flatMap(path -> pod.text(path.split("\\."))))
          .ifPresent(value -> variables.put(variable.text("name").orElse(""), value));
    }
    return variables;
  }
}
