package io.binnacle.audit;

import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.ParsedDocument;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.files.FileErrors;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads an `audit.k8s.io/v1 Policy` with kube-apiserver's checks and messages. Fields that it does
/// not know only cause a warning, as there. Confined to one thread.
final class AuditPolicyReader {
  private static final Logger LOG = LoggerFactory.getLogger(AuditPolicyReader.class);

  private static final String OMIT_STAGES = "omitStages";
  private static final String OMIT_MANAGED_FIELDS = "omitManagedFields";
  private static final String RESOURCES = "resources";
  private static final String RESOURCE_NAMES = "resourceNames";
  private static final String PATHS = "nonResourceURLs";
  private static final Set<String> POLICY_FIELDS =
      Set.of("apiVersion", "kind", "metadata", "rules", OMIT_STAGES, OMIT_MANAGED_FIELDS);
  private static final Set<String> RULE_FIELDS =
      Set.of(
          "level",
          "users",
          "userGroups",
          "verbs",
          RESOURCES,
          "namespaces",
          PATHS,
          OMIT_STAGES,
          OMIT_MANAGED_FIELDS);
  private static final Set<String> RESOURCE_FIELDS = Set.of("group", RESOURCES, RESOURCE_NAMES);

  private final List<FieldError> errors = new ArrayList<>();
  private final List<String> unknownFields = new ArrayList<>();

  private AuditPolicyReader() {}

  /// @throws SpiException naming the file and what is wrong in it
  static AuditPolicy read(Path file) throws SpiException {
    try {
      ParsedDocument parsed = YamlReader.parseFile(Files.readAllBytes(file));
      AuditPolicyReader reader = new AuditPolicyReader();
      reader.unknownFields.addAll(parsed.duplicates());
      AuditPolicy policy = reader.policy(parsed.value());
      if (!reader.unknownFields.isEmpty()) {
        LOG.atWarn()
            .addKeyValue("file", file)
            .addKeyValue("fields", reader.unknownFields)
            .log("the audit policy has unknown or repeated fields, which have no effect");
      }
      return policy;
    } catch (IOException e) {
      throw failure(file, "cannot be read: " + FileErrors.reason(e));
    } catch (MalformedException | IllegalArgumentException e) {
      throw failure(file, String.valueOf(e.getMessage()));
    }
  }

  private static SpiException failure(Path file, String why) {
    return SpiException.misconfigured("loading audit policy file: " + file + ": " + why);
  }

  /// @throws IllegalArgumentException with all that is wrong
  private AuditPolicy policy(Value document) {
    if (!(document instanceof ObjectValue policy)
        || !policy.text("apiVersion").orElse("").equals("audit.k8s.io/v1")
        || !policy.text("kind").orElse("").equals("Policy")) {
      throw new IllegalArgumentException("must be a Policy of apiVersion audit.k8s.io/v1");
    }
    checkNames(policy, POLICY_FIELDS, "");
    Set<AuditStage> omitted = stages(policy, "");
    List<AuditRule> rules = new ArrayList<>();
    for (ObjectValue rule : objects(policy, "rules", "")) {
      rules.add(rule(rule, "rules[" + rules.size() + "]", omitted));
    }
    boolean omitsManagedFields = flag(policy, OMIT_MANAGED_FIELDS, "").orElse(false);
    if (!errors.isEmpty()) {
      throw new IllegalArgumentException(FieldError.aggregate(errors));
    }
    if (rules.isEmpty()) {
      throw new IllegalArgumentException("loaded illegal policy with 0 rules");
    }
    return new AuditPolicy(rules, omitsManagedFields);
  }

  private AuditRule rule(ObjectValue rule, String path, Set<AuditStage> omittedByPolicy) {
    checkNames(rule, RULE_FIELDS, path);
    AuditLevel level = level(rule, path);
    List<String> paths = texts(rule, PATHS, path);
    checkPaths(paths, path + "." + PATHS);
    List<AuditRule.Resources> resources = new ArrayList<>();
    for (ObjectValue each : objects(rule, RESOURCES, path)) {
      resources.add(resources(each, path + "." + RESOURCES));
    }
    Set<AuditStage> omitted = stages(rule, path);
    omitted.addAll(omittedByPolicy);
    List<String> namespaces = texts(rule, "namespaces", path);
    if (!paths.isEmpty() && (!resources.isEmpty() || !namespaces.isEmpty())) {
      errors.add(
          FieldError.invalid(
              path + "." + PATHS,
              quoted(paths),
              "rules cannot apply to both regular resources and non-resource URLs"));
    }
    return new AuditRule(
        level,
        texts(rule, "users", path),
        texts(rule, "userGroups", path),
        texts(rule, "verbs", path),
        resources,
        namespaces,
        paths,
        omitted,
        flag(rule, OMIT_MANAGED_FIELDS, path));
  }

  private AuditLevel level(ObjectValue rule, String path) {
    String word = text(rule, "level", path);
    Optional<AuditLevel> level = AuditLevel.of(word);
    if (word.isEmpty()) {
      errors.add(FieldError.required(path + ".level", ""));
    } else if (level.isEmpty()) {
      errors.add(
          FieldError.notSupported(
              path + ".level",
              FieldError.quote(word),
              Stream.of(AuditLevel.values()).map(AuditLevel::word).toList()));
    }
    return level.orElse(AuditLevel.NONE);
  }

  private void checkPaths(List<String> paths, String field) {
    for (int i = 0; i < paths.size(); i++) {
      String path = paths.get(i);
      if (path.equals("*")) {
        continue;
      }
      String position = field + "[" + i + "]";
      if (!path.startsWith("/")) {
        errors.add(
            FieldError.invalid(
                position,
                FieldError.quote(path),
                "non-resource URL rules must begin with a '/' character"));
      }
      int star = path.indexOf('*');
      if (star >= 0 && star < path.length() - 1) {
        errors.add(
            FieldError.invalid(
                position,
                FieldError.quote(path),
                "non-resource URL wildcards '*' must be the final character of the rule"));
      }
    }
  }

  private AuditRule.Resources resources(ObjectValue resources, String path) {
    checkNames(resources, RESOURCE_FIELDS, path);
    String group = text(resources, "group", path);
    if (!group.isEmpty() && !group.equals("*")) {
      List<String> groupErrors = NameRules.dnsSubdomain(group);
      if (!groupErrors.isEmpty()) {
        errors.add(
            FieldError.invalid(
                path + ".group", FieldError.quote(group), String.join(",", groupErrors)));
      }
    }
    List<String> patterns = texts(resources, RESOURCES, path);
    List<String> names = texts(resources, RESOURCE_NAMES, path);
    if (!names.isEmpty() && patterns.isEmpty()) {
      errors.add(
          FieldError.invalid(
              path + "." + RESOURCE_NAMES,
              quoted(names),
              "using resourceNames requires at least one resource"));
    }
    return new AuditRule.Resources(group, patterns, names);
  }

  private Set<AuditStage> stages(ObjectValue from, String path) {
    Set<AuditStage> stages = EnumSet.noneOf(AuditStage.class);
    List<String> words = texts(from, OMIT_STAGES, path);
    for (int i = 0; i < words.size(); i++) {
      Optional<AuditStage> stage = AuditStage.of(words.get(i));
      stage.ifPresent(stages::add);
      if (stage.isEmpty()) {
        errors.add(
            FieldError.invalid(
                child(path, OMIT_STAGES) + "[" + i + "]",
                FieldError.quote(words.get(i)),
                "allowed stages are "
                    + Stream.of(AuditStage.values())
                        .map(AuditStage::word)
                        .collect(Collectors.joining(","))));
      }
    }
    return stages;
  }

  private void checkNames(ObjectValue object, Set<String> known, String path) {
    object.names().stream()
        .filter(name -> !known.contains(name))
        .forEach(name -> unknownFields.add(child(path, name)));
  }

  private static String child(String path, String name) {
    return path.isEmpty() ? name : path + "." + name;
  }

  private static String quoted(List<String> texts) {
    return texts.stream().map(FieldError::quote).collect(Collectors.joining(",", "[", "]"));
  }

  private static String text(ObjectValue object, String name, String path) {
    return switch (object.get(name).orElse(NullValue.NULL)) {
      case NullValue _ -> "";
      case TextValue text -> text.text();
      default -> throw new IllegalArgumentException(child(path, name) + " must be a string");
    };
  }

  private static Optional<Boolean> flag(ObjectValue object, String name, String path) {
    return switch (object.get(name).orElse(NullValue.NULL)) {
      case NullValue _ -> Optional.empty();
      case BoolValue flag -> Optional.of(flag.flag());
      default -> throw new IllegalArgumentException(child(path, name) + " must be true or false");
    };
  }

  private static List<String> texts(ObjectValue object, String name, String path) {
    List<String> texts = new ArrayList<>();
    for (Value item : items(object, name, path)) {
      if (!(item instanceof TextValue text)) {
        throw new IllegalArgumentException(child(path, name) + " must be a list of strings");
      }
      texts.add(text.text());
    }
    return List.copyOf(texts);
  }

  private static List<ObjectValue> objects(ObjectValue object, String name, String path) {
    List<ObjectValue> objects = new ArrayList<>();
    for (Value item : items(object, name, path)) {
      if (!(item instanceof ObjectValue each)) {
        throw new IllegalArgumentException(child(path, name) + " must be a list of objects");
      }
      objects.add(each);
    }
    return objects;
  }

  private static List<Value> items(ObjectValue object, String name, String path) {
    return switch (object.get(name).orElse(NullValue.NULL)) {
      case NullValue _ -> List.of();
      case ListValue list -> list.items();
      default -> throw new IllegalArgumentException(child(path, name) + " must be a list");
    };
  }
}
