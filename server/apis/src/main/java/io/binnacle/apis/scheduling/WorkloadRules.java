package io.binnacle.apis.scheduling;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.DeclarativeValidation;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Validates Workloads. An update can change only the `minCount` and the order of the templates.
final class WorkloadRules implements KindRules {
  private static final String TEMPLATES = "podGroupTemplates";
  private static final String COMPOSITE_TEMPLATES = "compositePodGroupTemplates";
  private static final int MAX_TEMPLATES = 8;

  @Override
  public void validateCreate(ValidatedField object) {
    long priorities =
        object.field("spec", TEMPLATES).items().stream()
            .map(
                item ->
                    List.of(
                        item.field("priorityClassName").text(), item.field("priority").integer()))
            .distinct()
            .count();
    if (priorities > 1) {
      object.field("spec").reportInvalid("detected multiple priority configurations", "null");
    }
  }

  @Override
  public void validateDeclared(ValidatedField object, Optional<ObjectValue> old) {
    PodGroupSpecRules spec = PodGroupSpecRules.ofSpec(object, old);
    ValidatedField templates = spec.struct().field(TEMPLATES);
    if (templates.isEmpty() && spec.struct().field(COMPOSITE_TEMPLATES).isEmpty()) {
      spec.struct()
          .reportInvalid(
              "must specify one of: `" + TEMPLATES + "`, `" + COMPOSITE_TEMPLATES + "`",
              ValidatedField.NO_VALUE);
    }
    spec.checkImmutable(
        "controllerRef",
        reference -> {
          reference.field("apiGroup").checkIfNotEmpty(NameRules::declaredSubdomain);
          reference.field("kind").checkRequired(NameRules::pathSegment);
          reference.field("name").checkRequired(NameRules::pathSegment);
        });
    if (spec.stored().isEmpty()) {
      DeclarativeValidation.checkUniqueList(
          templates, MAX_TEMPLATES, WorkloadRules::nameOf, WorkloadRules::checkNewTemplate);
    } else {
      checkChangedTemplates(templates, spec.stored().get().field(TEMPLATES));
    }
    spec.checkGated(COMPOSITE_TEMPLATES);
  }

  private static void checkNewTemplate(ValidatedField template) {
    template.field("name").checkRequired(NameRules::declaredLabel);
    new PodGroupSpecRules(template, Optional.empty()).checkShared();
  }

  private static void checkChangedTemplates(ValidatedField templates, ValidatedField stored) {
    Map<String, ValidatedField> before = stored.itemsByName();
    Set<String> names = templates.itemsByName().keySet();
    templates.requireMaxSize(MAX_TEMPLATES);
    templates.items().stream()
        .filter(template -> !before.containsKey(nameOf(template)))
        .forEach(template -> template.reportForbidden("item may not be added"));
    before.keySet().stream()
        .filter(name -> !names.contains(name))
        .forEach(_ -> templates.reportForbidden("item may not be removed"));
    if (templates.size() <= MAX_TEMPLATES && names.equals(before.keySet())) {
      DeclarativeValidation.checkUniqueList(
          templates,
          MAX_TEMPLATES,
          WorkloadRules::nameOf,
          template ->
              new PodGroupSpecRules(template, Optional.ofNullable(before.get(nameOf(template))))
                  .checkShared());
    }
  }

  private static String nameOf(ValidatedField template) {
    return template.field("name").text();
  }

  @Override
  public boolean hasStricterDeclaredRules() {
    return true;
  }
}
