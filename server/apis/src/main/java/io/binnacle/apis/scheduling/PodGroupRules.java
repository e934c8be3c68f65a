package io.binnacle.apis.scheduling;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.ConditionRules;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// Validates PodGroups. An update can change only `minCount`.
final class PodGroupRules implements KindRules {

  @Override
  public void validateCreate(ValidatedField object) {
    // All rules of the specification are declared.
  }

  @Override
  public void validateStatusUpdate(ValidatedField object, ObjectValue old) {
    ConditionRules.check(object.field("status", "conditions"));
  }

  @Override
  public void validateDeclared(ValidatedField object, Optional<ObjectValue> old) {
    PodGroupSpecRules spec = PodGroupSpecRules.ofSpec(object, old);
    spec.checkGated("parentCompositePodGroupName");
    spec.checkImmutable(
        "workloadRef",
        reference -> {
          reference.field("workloadName").checkRequired(NameRules::declaredSubdomain);
          reference.field("templateName").checkRequired(NameRules::declaredLabel);
        });
    spec.checkShared();
  }

  @Override
  public boolean hasStricterDeclaredRules() {
    return true;
  }
}
