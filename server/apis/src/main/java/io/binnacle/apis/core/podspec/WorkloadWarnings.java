package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.error.WarningList;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.warning.FractionalByteWarnings;
import io.binnacle.apis.warning.KindWarnings;
import java.util.List;

/// Creates the warnings about the workload kinds, which have a pod template. An update checks the
/// template only if it changes the specification. Pure.
///
/// @param namesPods whether pod names derive from the object's name
/// @param checksOldTemplate whether updates check the template of the old object instead of the new
///   one, a mistake of upstream
/// @param path the path of the template's parent
public record WorkloadWarnings(boolean namesPods, boolean checksOldTemplate, List<String> path)
    implements KindWarnings {
  private static final long MANY_COMPLETIONS = 100_000;
  private static final long HIGH_PARALLELISM = 10_000;

  /// Warns of a name that is no DNS label.
  ///
  /// @param where the use of the name, as the warning prints it, such as `the Pod's hostname`
  public static void checkName(ValidatedField object, String where, WarningList warnings) {
    List<String> errors = NameRules.dnsLabel(object.field("metadata", "name").text());
    if (!errors.isEmpty()) {
      warnings.add(
          "metadata.name: this is used in "
              + where
              + ", which can result in surprising behavior; a DNS label is recommended: ["
              + String.join(" ", errors)
              + "]");
    }
  }

  @Override
  public void onCreate(ValidatedField object, WarningList warnings) {
    if (namesPods) {
      checkName(object, "Pod names and hostnames", warnings);
    }
    checkTemplate(object, warnings);
    checkOtherFields(object, warnings);
  }

  @Override
  public void onUpdate(ValidatedField object, ValidatedField old, WarningList warnings) {
    if (!object
        .field("metadata", "generation")
        .integer()
        .equals(old.field("metadata", "generation").integer())) {
      checkTemplate(checksOldTemplate ? old : object, warnings);
    }
    ValidatedField schedule = object.field("spec", "schedule");
    if (schedule.text().contains("TZ")) {
      // "spec.spec" is upstream's mistake.
      warnings.add(
          "cannot use TZ or CRON_TZ in spec.spec.schedule, use timeZone instead, see"
              + " https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/ for more"
              + " details");
    }
    checkOtherFields(object, warnings);
  }

  private void checkTemplate(ValidatedField object, WarningList warnings) {
    ValidatedField spec = path.isEmpty() ? object : object.field(path.toArray(String[]::new));
    boolean indexed = spec.field("completionMode").is("Indexed");
    if (indexed
        && spec.field("completions").integer().orElse(0) > MANY_COMPLETIONS
        && spec.field("parallelism").integer().orElse(0) > HIGH_PARALLELISM) {
      warnings.add(
          spec.path()
              + ": In Indexed Jobs with a number of completions higher than 10^5 and a parallelism"
              + " higher than 10^4, Kubernetes might not be able to track completedIndexes when a"
              + " big number of indexes fail");
    }
    if (spec.field("template").isPresent()) {
      PodWarnings.checkTemplate(spec.field("template"), warnings);
    }
  }

  /// Checks `revisionHistoryLimit` and `volumeClaimTemplates`, which are not part of the pod
  /// template.
  private static void checkOtherFields(ValidatedField object, WarningList warnings) {
    if (object.field("spec", "revisionHistoryLimit").integer().orElse(0) < 0) {
      warnings.add(
          "spec.revisionHistoryLimit: a negative value retains all historical revisions; a value"
              + " >= 0 is recommended");
    }
    for (ValidatedField claim : object.field("spec", "volumeClaimTemplates").items()) {
      FractionalByteWarnings.checkClaim(claim.field("spec").withPath(claim.path()), warnings);
    }
  }
}
