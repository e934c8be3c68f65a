package io.binnacle.apimachinery.features;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Applies `--runtime-config` to the resources that the feature gates allow. Where kube-apiserver
/// rejects an item, the message starts with its words. For one use by one thread.
final class RuntimeConfigFlag {
  private static final String ALL = "api/all";
  private static final Set<String> WILDCARDS = Set.of(ALL, "api/ga", "api/beta", "api/alpha");

  private final KubernetesFeatures features;
  private final KubernetesRelease release;
  private final FlagProblems problems;

  /// By wildcard, `GROUP/VERSION` or `GROUP/VERSION/RESOURCE`. The core group is the empty string.
  private final Map<String, Rule> rules = new LinkedHashMap<>();

  private record Rule(String key, boolean isEnabled, FlagItem item) {}

  RuntimeConfigFlag(KubernetesFeatures features, FlagProblems problems) {
    this.features = features;
    this.release = KubernetesRelease.of(features);
    this.problems = problems;
  }

  KubernetesFeatures apply(List<String> values) throws SpiException {
    for (String value : values) {
      parse(FlagItem.parse(value));
    }
    for (Rule rule : List.copyOf(rules.values())) {
      if (!WILDCARDS.contains(rule.key())) {
        check(rule);
      }
    }
    // After the other rules, some of which may have been ignored.
    Rule all = rules.get(ALL);
    if (rules.size() == 1 && all != null && !all.isEnabled()) {
      reject(all, "invalid runtime-config with only api/all=false");
    }
    warnOfMissingApis();
    Set<GroupVersionResource> served = new HashSet<>();
    for (GroupVersionResource resource : release.resources()) {
      if (ruleFor(resource).map(Rule::isEnabled).orElse(features.serves(resource))
          && KubernetesRelease.isImplemented(resource)
          && release.disabledGateOf(resource, features.enabledGates()).isEmpty()) {
        served.add(resource);
      }
    }
    return KubernetesFeatures.of(features.version(), features.enabledGates(), served);
  }

  private void parse(FlagItem item) throws SpiException {
    if (item.key().equals("api/legacy")) {
      return;
    }
    // As in kube-apiserver, only `/v1/pods` is one resource. `v1/pods` is the whole core group.
    String key = item.key().replaceFirst("^(api/)?v1(/.*)?$", "/v1");
    String value = item.value().orElse("");
    Optional<Boolean> isEnabled = value.isEmpty() ? Optional.of(true) : item.asBoolean();
    String[] parts = key.split("/", -1);
    if (parts.length < 2 || parts.length > 3) {
      problems.reject(item.text(), "runtime-config invalid key " + item.key());
    } else if (parts.length == 3 && !parts[2].equals(parts[2].toLowerCase(Locale.ROOT))) {
      problems.reject(
          item.text(),
          "invalid key %s: group/version/resource and resource is always lowercase plural, not \"%s\""
              .formatted(item.key(), parts[2]));
    } else if (isEnabled.isEmpty()) {
      problems.reject(
          item.text(),
          "invalid value of " + item.key() + ": " + value + ", " + item.booleanError());
    } else {
      rules.put(key, new Rule(key, isEnabled.get(), item));
    }
  }

  /// Checks a rule for one API version or resource.
  private void check(Rule rule) throws SpiException {
    String[] parts = rule.key().split("/", -1);
    String groupVersion = parts[0] + "/" + parts[1];
    boolean isStable = KubernetesRelease.isStable(parts[1]);
    List<GroupVersionResource> matches = matches(rule.key());
    if (!isStable && !rule.isEnabled()) {
      // kube-apiserver also accepts API versions that it stopped serving long ago.
      return;
    }
    if (!matches.isEmpty()) {
      if (matches.stream().noneMatch(KubernetesRelease::isImplemented)) {
        reject(rule, "cannot enable " + rule.item().key() + ", " + whyMissing(matches));
      } else if (!isStable) {
        warnOfDisabledGates(rule, matches);
      }
    } else if (isRegistered(groupVersion)) {
      problems.ignore(
          rule.item().text(), "Kubernetes " + release + " does not have " + rule.item().key());
      rules.remove(rule.key());
    } else if (release.resources().stream().noneMatch(each -> each.group().equals(parts[0]))) {
      reject(rule, "unknown api groups " + groupVersion);
    } else {
      reject(rule, "group version " + groupVersion + " that has not been registered");
    }
  }

  private boolean isRegistered(String groupVersion) {
    return !matches(groupVersion).isEmpty()
        || release.rows("removed-api-versions.txt").stream()
            .anyMatch(row -> row.getFirst().equals(groupVersion));
  }

  private String whyMissing(List<GroupVersionResource> missing) {
    return missing.getFirst().version().contains("alpha")
        ? "Binnacle serves no alpha APIs" + alternative(missing)
        : "Binnacle does not implement this beta API";
  }

  /// Returns a hint that names the first release with a later version of the resources, if any.
  private String alternative(List<GroupVersionResource> alphas) {
    List<KubernetesRelease> all = KubernetesRelease.ALL;
    String group = alphas.getFirst().group();
    for (KubernetesRelease candidate : all.subList(all.indexOf(release), all.size())) {
      for (String version : List.of("v1", "v1beta2", "v1beta1")) {
        if (alphas.stream()
            .map(each -> new GroupVersionResource(group, version, each.resource()))
            .filter(KubernetesRelease::isImplemented)
            .anyMatch(candidate.resources()::contains)) {
          return "; use " + group + "/" + version + " in Kubernetes " + candidate;
        }
      }
    }
    return "";
  }

  /// kube-apiserver accepts a key whose resources all lack their gates, and serves none of them.
  private void warnOfDisabledGates(Rule rule, List<GroupVersionResource> matches) {
    List<String> gates =
        matches.stream()
            .flatMap(each -> release.disabledGateOf(each, features.enabledGates()).stream())
            .toList();
    if (gates.size() == matches.size()) {
      problems.warn(
          rule.item().key()
              + " stays disabled without the feature gate "
              + String.join(" or ", new TreeSet<>(gates)));
    }
  }

  /// Only wildcards can still ask for the APIs that Binnacle lacks.
  private void warnOfMissingApis() {
    Set<String> skipped = new TreeSet<>();
    for (GroupVersionResource resource : release.resources()) {
      if (!KubernetesRelease.isImplemented(resource)
          && ruleFor(resource).filter(Rule::isEnabled).isPresent()) {
        skipped.add(groupVersion(resource));
      }
    }
    if (!skipped.isEmpty()) {
      problems.warn(
          "these APIs stay disabled, because Binnacle does not implement them: "
              + String.join(", ", skipped));
    }
  }

  private void reject(Rule rule, String why) throws SpiException {
    problems.reject(rule.item().text(), why);
    rules.remove(rule.key());
  }

  /// Returns the most specific rule that matches a resource.
  private Optional<Rule> ruleFor(GroupVersionResource resource) {
    return keysOf(resource).filter(rules::containsKey).findFirst().map(rules::get);
  }

  private List<GroupVersionResource> matches(String key) {
    return release.resources().stream().filter(each -> keysOf(each).anyMatch(key::equals)).toList();
  }

  /// Returns the keys that match a resource, the most specific first.
  private static Stream<String> keysOf(GroupVersionResource resource) {
    String version = resource.version();
    String stage = version.contains("alpha") ? "alpha" : version.contains("beta") ? "beta" : "ga";
    String groupVersion = groupVersion(resource);
    return Stream.of(groupVersion + "/" + resource.resource(), groupVersion, "api/" + stage, ALL);
  }

  private static String groupVersion(GroupVersionResource resource) {
    return resource.group() + "/" + resource.version();
  }
}
