package io.binnacle.apis.kind;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.metadata.FinalizerRules;
import io.binnacle.apimachinery.metadata.ObjectMetaRules;
import io.binnacle.apimachinery.metadata.ObjectNameRule;
import io.binnacle.apimachinery.metadata.SharedDeclaredRules;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Validates `metadata` of the objects of one built-in kind, at the times and as often as upstream
/// does. Pure.
///
/// @param qualifiedFinalizers whether finalizers must be qualified names
/// @param hasOwnServer whether upstream serves the kind from another server than the other kinds.
///   Those keep repeated errors, and their strategies apply the declared rules of metadata
/// @param updateChecks the checks of the kind's update strategies, by subresource. Strategies that
///   are not listed check [Check#AS_CHANGED] once.
public record MetadataRules(
    KubernetesVersion version,
    boolean namespaced,
    ObjectNameRule nameRule,
    boolean qualifiedFinalizers,
    boolean hasOwnServer,
    Map<String, List<Check>> updateChecks) {
  /// A check of an update strategy.
  public enum Check {
    /// Applies the rules for new objects, with the kind's own rule for names.
    AS_NEW,
    /// Applies the rules for changed objects, which compare the object with the stored one.
    AS_CHANGED
  }

  public MetadataRules {
    updateChecks = HashTables.copyOf(updateChecks);
  }

  /// Validates the metadata of a new object before its other fields, after its name has been
  /// generated. Returns no errors for kinds whose metadata only [#checkLast] validates.
  ///
  /// @param valid an object whose metadata is valid; may be empty
  public List<FieldError> validateCreate(ObjectValue object, ObjectValue valid) {
    return nameRule == ObjectNameRule.CHECKED_LAST
        ? List.of()
        : ofStrategy(
            ObjectMetaRules.errorsOnCreate(
                nameRule,
                namespaced,
                object,
                ObjectMetaRules.CommonErrors.of(version, object, valid)));
  }

  private List<FieldError> ofStrategy(List<FieldError> errors) {
    return hasOwnServer ? SharedDeclaredRules.appliedToMetadata(version, errors) : errors;
  }

  public List<FieldError> checkFinalizers(ObjectValue object) {
    return qualifiedFinalizers ? FinalizerRules.check(object) : List.of();
  }

  /// Validates the metadata of a new object that has passed all other rules. Its name must be valid
  /// in a path. Returns no errors for kinds whose names [#validateCreate] has already checked by a
  /// rule that implies this.
  public List<FieldError> checkLast(ObjectValue object) {
    return switch (nameRule) {
      case CHECKED_LAST, BY_KIND_RULES, DECLARED_SUBDOMAIN ->
          ObjectMetaRules.errorsOnCreate(version, ObjectNameRule.PATH_SEGMENT, namespaced, object);
      case DNS_SUBDOMAIN, DNS_LABEL, DNS_1035_LABEL, PATH_SEGMENT -> List.of();
    };
  }

  /// Validates the metadata of a changed object. kube-apiserver does this several times, and so
  /// repeats errors. It applies, in this order:
  ///
  /// 1. the rules for new objects, except that the name need only be valid in a path;
  /// 2. the rules for changed objects (`BeforeUpdate`);
  /// 3. the checks of the kind's strategy, each of which includes the finalizers.
  ///
  /// @param valid an object whose metadata is valid; may be empty
  /// @param kindErrors the errors of the kind's own rules. They are inserted where upstream reports
  ///   them: between the two checks of a strategy that checks `AS_NEW` and then `AS_CHANGED`,
  ///   otherwise at the end.
  public List<FieldError> validateUpdate(
      String subresource,
      ObjectValue object,
      ObjectValue old,
      ObjectValue valid,
      List<FieldError> kindErrors) {
    ObjectMetaRules.CommonErrors common = ObjectMetaRules.CommonErrors.of(version, object, valid);
    List<FieldError> errors =
        new ArrayList<>(
            ObjectMetaRules.errorsOnCreate(
                ObjectNameRule.PATH_SEGMENT, namespaced, object, common));
    List<FieldError> changeErrors = ObjectMetaRules.errorsOnUpdate(object, old, common);
    errors.addAll(changeErrors);
    List<FieldError> finalizers = checkFinalizers(object);
    List<Check> checks = updateChecks.getOrDefault(subresource, List.of(Check.AS_CHANGED));
    boolean insertBetween = checks.equals(List.of(Check.AS_NEW, Check.AS_CHANGED));
    for (Check check : checks) {
      errors.addAll(
          ofStrategy(
              check == Check.AS_CHANGED
                  ? changeErrors
                  : ObjectMetaRules.errorsOnCreate(nameRule, namespaced, object, common)));
      errors.addAll(finalizers);
      if (insertBetween && check == Check.AS_NEW) {
        errors.addAll(kindErrors);
      }
    }
    if (!insertBetween) {
      errors.addAll(kindErrors);
    }
    return errors;
  }
}
