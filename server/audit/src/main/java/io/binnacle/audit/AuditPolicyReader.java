package io.binnacle.audit;

import static io.binnacle.apimachinery.validation.FieldType.Scalar.ANY;
import static io.binnacle.apimachinery.validation.FieldType.Scalar.BOOLEAN;
import static io.binnacle.apimachinery.validation.FieldType.Scalar.STRING;
import static io.binnacle.apimachinery.validation.FieldType.Scalar.STRING_LIST;

import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.ParsedDocument;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.FieldType;
import io.binnacle.apimachinery.validation.FieldType.ListOf;
import io.binnacle.apimachinery.validation.FieldType.Struct;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.files.ConfigurationFiles;
import io.binnacle.files.FileErrors;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ObjectValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads an `audit.k8s.io/v1 Policy` with kube-apiserver's checks and messages. Fields that it does
/// not know only cause a warning, as there.
final class AuditPolicyReader {
  private static final Logger LOG = LoggerFactory.getLogger(AuditPolicyReader.class);

  private static final String OMIT_STAGES = "omitStages";
  private static final String OMIT_MANAGED_FIELDS = "omitManagedFields";
  private static final String RESOURCES = "resources";
  private static final String RESOURCE_NAMES = "resourceNames";
  private static final String PATHS = "nonResourceURLs";
  private static final FieldType GROUP_RESOURCES =
      Struct.of(STRING, "group").and(STRING_LIST, RESOURCES, RESOURCE_NAMES);
  private static final Struct OMISSIONS =
      Struct.of(STRING_LIST, OMIT_STAGES).and(BOOLEAN, OMIT_MANAGED_FIELDS);
  private static final FieldType RULE =
      OMISSIONS
          .and(STRING, "level")
          .and(STRING_LIST, "users", "userGroups", "verbs", "namespaces", PATHS)
          .and(new ListOf(GROUP_RESOURCES), RESOURCES);
  private static final FieldType POLICY =
      OMISSIONS.and(ANY, "apiVersion", "kind", "metadata").and(new ListOf(RULE), "rules");

  private AuditPolicyReader() {}

  /// @throws SpiException naming the file and what is wrong in it
  static AuditPolicy read(Path file) throws SpiException {
    return load(file, /* isStrict= */ false);
  }

  /// Also rejects unknown fields: a rule without its misspelled condition matches every request.
  static void check(Path file) throws SpiException {
    load(file, /* isStrict= */ true);
  }

  private static AuditPolicy load(Path file, boolean isStrict) throws SpiException {
    try {
      ParsedDocument parsed = YamlReader.parseFile(Files.readAllBytes(file));
      if (!(parsed.value() instanceof ObjectValue content)
          || !ConfigurationFiles.header(content, "apiVersion").equals("audit.k8s.io/v1")
          || !Set.of("Policy", "").contains(ConfigurationFiles.header(content, "kind"))) {
        throw SpiException.misconfigured("must be a Policy of apiVersion audit.k8s.io/v1");
      }
      AuditPolicy policy = policy((ObjectValue) POLICY.withoutNulls(content));
      List<String> unknown = new ArrayList<>(parsed.duplicates());
      unknown.addAll(POLICY.unknownFields(ValidatedField.ignoringErrors(content)));
      if (!unknown.isEmpty()) {
        if (isStrict) {
          throw SpiException.misconfigured(
              "has unknown or repeated fields, which a server would ignore: " + unknown);
        }
        LOG.atWarn()
            .addKeyValue("file", file)
            .addKeyValue("fields", unknown)
            .log("the audit policy has unknown or repeated fields, which have no effect");
      }
      return policy;
    } catch (IOException e) {
      throw failure(file, "cannot be read: " + FileErrors.reason(e));
    } catch (MalformedException | SpiException e) {
      throw failure(file, String.valueOf(e.getMessage()));
    }
  }

  private static SpiException failure(Path file, String why) {
    return SpiException.misconfigured("loading audit policy file: " + file + ": " + why);
  }

  private static AuditPolicy policy(ObjectValue content) throws SpiException {
    List<FieldError> errors = new ArrayList<>();
    ValidatedField policy = ValidatedField.root(content, errors);
    ConfigurationFiles.requireTypes(policy, POLICY);
    Set<AuditStage> omitted = stages(policy);
    List<AuditRule> rules = new ArrayList<>();
    for (ValidatedField rule : policy.field("rules").items()) {
      rules.add(rule(rule, omitted));
    }
    if (!errors.isEmpty()) {
      throw SpiException.misconfigured(FieldError.aggregate(errors));
    }
    if (rules.isEmpty()) {
      throw SpiException.misconfigured("loaded illegal policy with 0 rules");
    }
    return new AuditPolicy(rules, policy.field(OMIT_MANAGED_FIELDS).isTrue());
  }

  private static AuditRule rule(ValidatedField rule, Set<AuditStage> omittedByPolicy)
      throws SpiException {
    ValidatedField level = rule.field("level");
    if (level.requireNonEmpty()) {
      level.requireOneOfStrings(Stream.of(AuditLevel.values()).map(AuditLevel::word).toList());
    }
    ValidatedField paths = rule.field(PATHS);
    paths.items().forEach(AuditPolicyReader::checkPath);
    // kube-apiserver reports the errors of an item without its index.
    List<AuditRule.Resources> resources =
        rule.field(RESOURCES).items().stream()
            .map(item -> resources(item.withPath(rule.field(RESOURCES).path())))
            .toList();
    Set<AuditStage> omitted = stages(rule);
    omitted.addAll(omittedByPolicy);
    List<String> namespaces = rule.field("namespaces").texts();
    if (!paths.isEmpty() && (!resources.isEmpty() || !namespaces.isEmpty())) {
      paths.reportInvalid("rules cannot apply to both regular resources and non-resource URLs");
    }
    return new AuditRule(
        AuditLevel.of(level.text()).orElse(AuditLevel.NONE),
        rule.field("users").texts(),
        rule.field("userGroups").texts(),
        rule.field("verbs").texts(),
        resources,
        namespaces,
        paths.texts(),
        omitted,
        rule.field(OMIT_MANAGED_FIELDS).value().map(BoolValue.TRUE::equals));
  }

  private static void checkPath(ValidatedField path) {
    if (!path.is("*") && !path.text().startsWith("/")) {
      path.reportInvalid("non-resource URL rules must begin with a '/' character");
    }
    int star = path.text().indexOf('*');
    if (star >= 0 && star < path.text().length() - 1) {
      path.reportInvalid("non-resource URL wildcards '*' must be the final character of the rule");
    }
  }

  private static AuditRule.Resources resources(ValidatedField resources) {
    ValidatedField group = resources.field("group");
    List<String> groupErrors = NameRules.dnsSubdomain(group.text());
    if (!group.isOneOf("", "*") && !groupErrors.isEmpty()) {
      group.reportInvalid(String.join(",", groupErrors));
    }
    ValidatedField patterns = resources.field(RESOURCES);
    ValidatedField names = resources.field(RESOURCE_NAMES);
    if (!names.isEmpty() && patterns.isEmpty()) {
      names.reportInvalid("using resourceNames requires at least one resource");
    }
    return new AuditRule.Resources(group.text(), patterns.texts(), names.texts());
  }

  private static Set<AuditStage> stages(ValidatedField from) {
    Set<AuditStage> stages = EnumSet.noneOf(AuditStage.class);
    List<String> allowed = Stream.of(AuditStage.values()).map(AuditStage::word).toList();
    for (ValidatedField stage : from.field(OMIT_STAGES).items()) {
      AuditStage.of(stage.text())
          .ifPresentOrElse(
              stages::add,
              () -> stage.reportInvalid("allowed stages are " + String.join(",", allowed)));
    }
    return stages;
  }
}
