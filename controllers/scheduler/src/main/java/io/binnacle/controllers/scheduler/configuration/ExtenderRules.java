package io.binnacle.controllers.scheduler.configuration;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.controllers.scheduler.extender.HttpExtender;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.Value;
import java.util.HashSet;
import java.util.Set;

/// Validates well-typed `extenders` as kube-scheduler does.
record ExtenderRules(HttpExtender.ClientFactory clients) {
  private static final String REQUESTS = "requests.";

  void check(ValidatedField extenders) {
    Set<String> managed = new HashSet<>();
    int binders = 0;
    for (ValidatedField extender : extenders.items()) {
      ValidatedField weight = extender.field("weight");
      if (!extender.field("prioritizeVerb").text().isEmpty() && weight.integer().orElse(0) <= 0) {
        weight
            .withValue(Value.of(weight.integer().orElse(0)))
            .reportInvalid("must have a positive weight applied to it");
      }
      if (!extender.field("bindVerb").text().isEmpty()) {
        binders++;
      }
      for (ValidatedField resource : extender.field("managedResources").items()) {
        ValidatedField name = resource.field("name");
        checkResourceName(name);
        if (!managed.add(name.text())) {
          name.reportInvalid("duplicate extender managed resource name");
        }
      }
      checkTls(extender);
    }
    if (binders > 1) {
      extenders
          .withValue(Value.of("found " + binders + " extenders implementing bind"))
          .reportInvalid("only one extender can implement bind");
    }
  }

  private void checkResourceName(ValidatedField field) {
    String name = field.text();
    if (!NameRules.labelKey(name).isEmpty()) {
      field.check(NameRules::labelKey);
    } else if (!name.contains("/")
        || name.contains("kubernetes.io/")
        || name.startsWith(REQUESTS)
        || !NameRules.labelKey(REQUESTS + name).isEmpty()) {
      field.reportInvalid("is an invalid extended resource name");
    }
  }

  private void checkTls(ValidatedField extender) {
    try {
      new HttpExtender(extender.object(), clients);
    } catch (SpiException e) {
      extender.field("tlsConfig").report(String.valueOf(e.getMessage()));
    }
  }
}
