package io.binnacle.apis.apiregistration;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.admissionregistration.WebhookClientRules;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.Base64;
import java.util.List;

/// Validates APIServices, as `ValidateAPIService` of Kubernetes does.
final class ApiServiceRules implements KindRules {
  private static final int MAX_GROUP_PRIORITY = 20000;
  private static final int MAX_VERSION_PRIORITY = 1000;

  @Override
  public void validateCreate(ValidatedField object) {
    ValidatedField spec = object.field("spec");
    ValidatedField group = spec.field("group");
    ValidatedField version = spec.field("version");
    String expectedName = version.text() + "." + group.text();
    for (ValidatedField name : object.nameFields()) {
      if (NameRules.pathSegment(name.text()).isEmpty() && !name.is(expectedName)) {
        name.reportInvalid(
            "must be `spec.version+\".\"+spec.group`: " + FieldError.quote(expectedName));
      }
    }
    if (!group.isEmpty()) {
      group.check(NameRules::dnsSubdomain);
    } else if (!version.is("v1")) {
      group.reportRequired("only v1 may have an empty group and it better be legacy kube");
    }
    version.checkString(NameRules::dns1035Label);
    checkPriority(spec.field("groupPriorityMinimum"), MAX_GROUP_PRIORITY);
    checkPriority(spec.field("versionPriority"), MAX_VERSION_PRIORITY);
    if (spec.field("service").isPresent()) {
      checkRemote(spec);
    } else {
      checkLocal(spec);
    }
  }

  @Override
  public void validateStatusUpdate(ValidatedField object, ObjectValue old) {
    for (ValidatedField condition : object.field("status", "conditions").items()) {
      condition.field("status").requireOneOf(List.of("True", "False", "Unknown"));
    }
  }

  private static void checkPriority(ValidatedField priority, int maximum) {
    long number = priority.integer().orElse(0);
    if (number <= 0 || number > maximum) {
      priority.reportInvalid("must be positive and less than " + maximum, Long.toString(number));
    }
  }

  private static void checkLocal(ValidatedField spec) {
    ValidatedField bundle = spec.field("caBundle");
    if (!bundle.isEmpty()) {
      int size = Base64.getMimeDecoder().decode(bundle.text()).length;
      bundle.reportInvalid("local APIServices may not have a caBundle", "\"" + size + " bytes\"");
    }
    if (spec.field("insecureSkipTLSVerify").isTrue()) {
      spec.field("insecureSkipTLSVerify")
          .reportInvalid("local APIServices may not have insecureSkipTLSVerify");
    }
  }

  private static void checkRemote(ValidatedField spec) {
    ValidatedField service = spec.field("service");
    service.field("namespace").requireNonEmpty();
    service.field("name").requireNonEmpty();
    WebhookClientRules.checkPort(service.field("port"));
    if (spec.field("insecureSkipTLSVerify").isTrue() && !spec.field("caBundle").isEmpty()) {
      spec.field("insecureSkipTLSVerify").reportInvalid("may not be true if caBundle is present");
    }
  }
}
