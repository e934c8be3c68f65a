package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.NodeSelectorRules;
import io.binnacle.apis.validation.SelectorRules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Validates node affinity, pod affinity and pod anti-affinity, as upstream's `validateAffinity`
/// does.
public final class AffinityRules {
  private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
  private static final String PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";

  private AffinityRules() {}

  static void check(ValidatedField affinity, PodValidationOptions options) {
    if (!affinity.isPresent()) {
      return;
    }
    ValidatedField nodes = affinity.field("nodeAffinity");
    if (nodes.field(REQUIRED).isPresent()) {
      NodeSelectorRules.check(nodes.field(REQUIRED), options.allowInvalidNodeValues());
    }
    for (ValidatedField term : nodes.field(PREFERRED).items()) {
      checkWeight(term);
      boolean allowAnyLabelValue = true; // Like upstream, since this is only a preference.
      NodeSelectorRules.checkTerm(term.field("preference"), allowAnyLabelValue);
    }
    for (String kind : List.of("podAffinity", "podAntiAffinity")) {
      for (ValidatedField term : affinity.field(kind, REQUIRED).items()) {
        checkPodTerm(term, options.allowInvalidSelectorValues());
      }
      for (ValidatedField term : affinity.field(kind, PREFERRED).items()) {
        checkWeight(term);
        checkPodTerm(term.field("podAffinityTerm"), options.allowInvalidSelectorValues());
      }
    }
  }

  /// Returns all terms of pod affinity and anti-affinity.
  static List<ValidatedField> podTerms(ValidatedField affinity) {
    List<ValidatedField> terms = new ArrayList<>();
    for (String kind : List.of("podAffinity", "podAntiAffinity")) {
      terms.addAll(affinity.field(kind, REQUIRED).items());
      affinity
          .field(kind, PREFERRED)
          .items()
          .forEach(term -> terms.add(term.field("podAffinityTerm")));
    }
    return terms;
  }

  private static void checkWeight(ValidatedField term) {
    ValidatedField weight = term.field("weight");
    long value = weight.integer().orElse(0);
    if (value <= 0 || value > 100) {
      weight.reportInvalid("must be in the range 1-100", Long.toString(value));
    }
  }

  private static void checkPodTerm(ValidatedField term, boolean allowAnyLabelValue) {
    SelectorRules.check(term.field("labelSelector"), allowAnyLabelValue);
    SelectorRules.check(term.field("namespaceSelector"), allowAnyLabelValue);
    for (ValidatedField name : term.field("namespaces").items()) {
      // Upstream's path is that of a single namespace.
      name.withPath(term.path() + ".namespace").reportErrors(NameRules.dnsLabel(name.text()));
    }
    checkLabelKeys(term);
    term.field("topologyKey").requireNonEmpty("can not be empty");
    SelectorRules.checkKey(term.field("topologyKey"));
  }

  /// Validates `matchLabelKeys` and `mismatchLabelKeys`, keys of the pod's own labels that extend a
  /// term's selector (`ValidateMatchLabelKeysAndMismatchLabelKeys`). The server has already merged
  /// them into `matchExpressions`, so only a second occurrence of a key in the selector is an
  /// error.
  static void checkLabelKeys(ValidatedField term) {
    ValidatedField selector = term.field("labelSelector");
    ValidatedField matching = term.field("matchLabelKeys");
    ValidatedField mismatching = term.field("mismatchLabelKeys");
    checkKeys(matching, selector);
    checkKeys(mismatching, selector);
    Map<String, Integer> matchIndexes = new HashMap<>();
    int index = 0;
    for (ValidatedField key : matching.items()) {
      matchIndexes.put(key.text(), index++);
    }
    Set<String> selected = new HashSet<>(selector.field("matchLabels").keys());
    for (ValidatedField expression : selector.field("matchExpressions").items()) {
      String key = expression.field("key").text();
      Integer matchIndex = matchIndexes.get(key);
      if (matchIndex != null && selected.contains(key)) {
        // Upstream's path has the index of the key, but not the field `matchLabelKeys`.
        term.withPath(term.path() + "[" + matchIndex + "]")
            .reportInvalid(
                "exists in both matchLabelKeys and labelSelector", FieldError.quote(key));
      }
      selected.add(key);
    }
    Set<String> mismatchKeys = new HashSet<>();
    mismatching.items().forEach(key -> mismatchKeys.add(key.text()));
    for (ValidatedField key : matching.items()) {
      if (mismatchKeys.contains(key.text())) {
        key.reportInvalid("exists in both matchLabelKeys and mismatchLabelKeys");
      }
    }
  }

  private static void checkKeys(ValidatedField keys, ValidatedField selector) {
    if (keys.size() > 0 && !selector.isPresent()) {
      keys.reportForbidden("must not be specified when labelSelector is not set");
      return;
    }
    keys.items().forEach(SelectorRules::checkKey);
  }
}
