package io.binnacle.apis.flowcontrol;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Validates FlowSchemas, as `ValidateFlowSchema` of Kubernetes does.
final class FlowSchemaRules implements KindRules {
  private static final int MAX_PRECEDENCE = 10000;
  private static final List<String> VERBS =
      List.of(
          "create",
          "delete",
          "deletecollection",
          "get",
          "list",
          "patch",
          "proxy",
          "update",
          "watch");

  @Override
  public void validateCreate(ValidatedField object) {
    ValidatedField spec = object.field("spec");
    checkPrecedence(spec.field("matchingPrecedence"), object.field("metadata", "name").text());
    ValidatedField method = spec.field("distinguisherMethod");
    if (method.isPresent() && !method.field("type").isOneOf("ByNamespace", "ByUser")) {
      ValidatedField type = method.field("type");
      // Upstream prints the whole method, not only its type.
      type.report(
          FieldError.notSupported(
              type.path(),
              GoStruct.FLOW_DISTINGUISHER_METHOD.toJson(method),
              List.of("ByNamespace", "ByUser")));
    }
    ValidatedField level = spec.field("priorityLevelConfiguration", "name");
    if (level.requireNonEmpty("must reference a priority level")) {
      level.check(NameRules::dnsSubdomain);
    }
    spec.field("rules").items().forEach(FlowSchemaRules::checkRule);
    MandatoryFlowControlRules.checkFlowSchema(object);
    checkConditions(object);
  }

  @Override
  public void validateStatusUpdate(ValidatedField object, ObjectValue old) {
    checkConditions(object);
  }

  /// Checks that each condition in the status has a type, and that no two have the same one.
  static void checkConditions(ValidatedField object) {
    Set<String> types = new HashSet<>();
    for (ValidatedField condition : object.field("status", "conditions").items()) {
      ValidatedField type = condition.field("type");
      type.requireUniqueEnum(types);
      type.requireNonEmpty();
    }
  }

  private static void checkPrecedence(ValidatedField precedence, String name) {
    precedence.orZero().requireAtLeast(1, "must be a positive value");
    precedence.requireAtMost(MAX_PRECEDENCE, "must not be greater than " + MAX_PRECEDENCE);
    if (precedence.integer().orElse(0) == 1 && !name.equals("exempt")) {
      precedence.reportInvalid("only the schema named 'exempt' may have matchingPrecedence 1");
    }
  }

  private static void checkRule(ValidatedField rule) {
    rule.field("subjects").requireNonEmpty("subjects must contain at least one value");
    rule.field("subjects").items().forEach(FlowSchemaRules::checkSubject);
    ValidatedField resources = rule.field("resourceRules");
    ValidatedField paths = rule.field("nonResourceRules");
    if (resources.size() == 0 && paths.size() == 0) {
      rule.reportRequired("at least one of resourceRules and nonResourceRules has to be non-empty");
    }
    resources.items().forEach(FlowSchemaRules::checkResourceRule);
    paths.items().forEach(FlowSchemaRules::checkNonResourceRule);
  }

  private static void checkSubject(ValidatedField subject) {
    ValidatedField account = subject.field("serviceAccount");
    ValidatedField user = subject.field("user");
    ValidatedField group = subject.field("group");
    switch (subject.field("kind").text()) {
      case "ServiceAccount" -> {
        if (requirePresent(account, "serviceAccount", "ServiceAccount")) {
          checkServiceAccount(account);
        }
        forbidPresent(user, "user", "User");
        forbidPresent(group, "group", "Group");
      }
      case "User" -> {
        if (requirePresent(user, "user", "User")) {
          user.field("name").requireNonEmpty();
        }
        forbidPresent(account, "serviceAccount", "ServiceAccount");
        forbidPresent(group, "group", "Group");
      }
      case "Group" -> {
        if (requirePresent(group, "group", "Group")) {
          group.field("name").requireNonEmpty();
        }
        forbidPresent(account, "serviceAccount", "ServiceAccount");
        forbidPresent(user, "user", "User");
      }
      default -> subject.field("kind").requireOneOf(List.of("Group", "ServiceAccount", "User"));
    }
  }

  private static boolean requirePresent(ValidatedField part, String name, String kind) {
    part.requirePresent(name + " is required when subject kind is '" + kind + "'");
    return part.isPresent();
  }

  private static void forbidPresent(ValidatedField part, String name, String kind) {
    if (part.isPresent()) {
      part.reportForbidden(name + " is forbidden when subject kind is not '" + kind + "'");
    }
  }

  private static void checkServiceAccount(ValidatedField account) {
    ValidatedField name = account.field("name");
    if (name.requireNonEmpty() && !name.is("*")) {
      name.check(NameRules::dnsSubdomain);
    }
    ValidatedField namespace = account.field("namespace");
    if (namespace.requireNonEmpty("must specify namespace for service account")) {
      namespace.check(NameRules::dnsLabel);
    }
  }

  private static boolean hasWildcard(ValidatedField list) {
    return list.items().stream().anyMatch(item -> item.is("*"));
  }

  /// Checks that a wildcard is the only item of its list.
  ///
  /// @param items what the list contains, as the error message names it
  private static void checkWildcardIsAlone(ValidatedField list, String items) {
    if (hasWildcard(list) && list.size() > 1) {
      list.reportInvalid("if '*' is present, must not specify other " + items);
    }
  }

  private static void checkVerbs(ValidatedField verbs) {
    if (!verbs.requireNonEmpty("verbs must contain at least one value")) {
      return;
    }
    checkWildcardIsAlone(verbs, "verbs");
    if (!hasWildcard(verbs)
        && !verbs.items().stream().allMatch(verb -> VERBS.contains(verb.text()))) {
      verbs.reportNotSupported(VERBS);
    }
  }

  private static void checkNonResourceRule(ValidatedField rule) {
    checkVerbs(rule.field("verbs"));
    ValidatedField paths = rule.field("nonResourceURLs");
    paths.requireNonEmpty("nonResourceURLs must contain at least one value");
    checkWildcardIsAlone(paths, "non-resource URLs");
    if (!hasWildcard(paths)) {
      paths.items().forEach(FlowSchemaRules::checkPath);
    }
  }

  private static void checkPath(ValidatedField path) {
    String text = path.text();
    long wildcards = text.chars().filter(c -> c == '*').count();
    if (text.isEmpty()) {
      path.reportInvalid("must not be empty");
    } else if (!text.startsWith("/")) {
      path.reportInvalid("must start with slash");
    } else if (text.contains(" ")) {
      path.reportInvalid("must not contain white-space");
    } else if (text.contains("//")) {
      path.reportInvalid("must not contain double slash");
    } else if (wildcards > 1 || (wildcards == 1 && !text.endsWith("/*"))) {
      path.reportInvalid("wildcard can only do suffix matching");
    }
  }

  private static void checkResourceRule(ValidatedField rule) {
    checkVerbs(rule.field("verbs"));
    rule.field("apiGroups").requireNonEmpty("resource rules must supply at least one api group");
    checkWildcardIsAlone(rule.field("apiGroups"), "api groups");
    rule.field("resources").requireNonEmpty("resource rules must supply at least one resource");
    checkWildcardIsAlone(rule.field("resources"), "resources");
    ValidatedField namespaces = rule.field("namespaces");
    if (namespaces.size() == 0 && !rule.field("clusterScope").isTrue()) {
      namespaces.reportRequired(
          "resource rules that are not cluster scoped must supply at least one namespace");
      return;
    }
    checkWildcardIsAlone(namespaces, "namespaces");
    if (!hasWildcard(namespaces)) {
      for (ValidatedField namespace : namespaces.items()) {
        NameRules.dnsLabel(namespace.text())
            .forEach(
                error ->
                    namespace.reportInvalid(
                        "each member of this list must be '*' or a DNS-1123 label; " + error));
      }
    }
  }
}
