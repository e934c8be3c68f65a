package io.binnacle.controllers.scheduler.configuration;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.controllers.scheduler.extender.HttpExtender;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.Value;
import java.util.HashSet;
import java.util.Set;

/// Validates well-typed `extenders` as kube-scheduler does.
record ExtenderRules(HttpExtender.ClientFactory clients, ValidationResults findings) {
  private static final String REQUESTS = "requests.";

  void check(ConfigField extenders) {
    Set<String> managed = new HashSet<>();
    int binders = 0;
    for (ConfigField extender : extenders.items()) {
      ConfigField weight = extender.child("weight");
      if (!extender.child("prioritizeVerb").text().isEmpty() && weight.integerOr(0) <= 0) {
        findings.invalid(
            new ConfigField(weight.path(), Value.of(weight.integerOr(0))),
            "must have a positive weight applied to it");
      }
      if (!extender.child("bindVerb").text().isEmpty()) {
        binders++;
      }
      for (ConfigField resource : extender.child("managedResources").items()) {
        ConfigField name = resource.child("name");
        checkResourceName(name);
        if (!managed.add(name.text())) {
          findings.invalid(name, "duplicate extender managed resource name");
        }
      }
      checkTls(extender);
    }
    if (binders > 1) {
      findings.invalid(
          new ConfigField(
              extenders.path(), Value.of("found " + binders + " extenders implementing bind")),
          "only one extender can implement bind");
    }
  }

  private void checkResourceName(ConfigField field) {
    String name = field.text();
    if (!NameRules.labelKey(name).isEmpty()) {
      findings.requireLabelKey(field);
    } else if (!name.contains("/")
        || name.contains("kubernetes.io/")
        || name.startsWith(REQUESTS)
        || !NameRules.labelKey(REQUESTS + name).isEmpty()) {
      findings.invalid(field, "is an invalid extended resource name");
    }
  }

  private void checkTls(ConfigField extender) {
    try {
      var _ = new HttpExtender(extender.object(), clients);
    } catch (SpiException e) {
      findings.error(extender.child("tlsConfig"), String.valueOf(e.getMessage()));
    }
  }
}
