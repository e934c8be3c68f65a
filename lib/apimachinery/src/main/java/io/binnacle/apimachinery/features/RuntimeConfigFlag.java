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

/// Applies `--runtime-config` to the resources that the feature gates leave. Where kube-apiserver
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
    warnOfPrereleases();
    Set<GroupVersionResource> served = new HashSet<>(features.resources());
    served.removeIf(resource -> ruleFor(resource).filter(rule -> !rule.isEnabled()).isPresent());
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
    if (!isStable && !rule.isEnabled()) {
      // kube-apiserver also accepts API versions that it stopped serving long ago.
      return;
    }
    List<GroupVersionResource> matches = matches(rule.key());
    if (!matches.isEmpty()) {
      if (!isStable) {
        reject(
            rule,
            "cannot enable %s, Binnacle serves no alpha or beta APIs%s"
                .formatted(rule.item().key(), stableAlternative(matches)));
      }
    } else if (release.resources().stream().noneMatch(each -> each.group().equals(parts[0]))) {
      reject(rule, "unknown api groups " + groupVersion);
    } else if (isStable && matches(groupVersion).isEmpty()) {
      reject(rule, "group version " + groupVersion + " that has not been registered");
    } else {
      String why = "Kubernetes " + release + " does not have " + rule.item().key();
      if (rule.isEnabled()) {
        reject(rule, why);
      } else {
        problems.ignore(rule.item().text(), why);
      }
    }
  }

  /// Returns a hint that names the first release in which the resources are stable, if any.
  private String stableAlternative(List<GroupVersionResource> prereleases) {
    List<KubernetesRelease> all = KubernetesRelease.ALL;
    String group = prereleases.getFirst().group();
    for (KubernetesRelease candidate : all.subList(all.indexOf(release), all.size())) {
      if (prereleases.stream()
          .map(each -> new GroupVersionResource(group, "v1", each.resource()))
          .allMatch(candidate.resources()::contains)) {
        return "; use " + group + "/v1 in Kubernetes " + candidate;
      }
    }
    return "";
  }

  /// Only wildcards can still enable alpha and beta APIs here.
  private void warnOfPrereleases() {
    Set<String> skipped = new TreeSet<>();
    for (GroupVersionResource resource : release.resources()) {
      if (!KubernetesRelease.isStable(resource.version())
          && ruleFor(resource).filter(Rule::isEnabled).isPresent()) {
        skipped.add(groupVersion(resource));
      }
    }
    if (!skipped.isEmpty()) {
      problems.warn(
          "these APIs stay disabled, because Binnacle serves no alpha or beta APIs: "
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
