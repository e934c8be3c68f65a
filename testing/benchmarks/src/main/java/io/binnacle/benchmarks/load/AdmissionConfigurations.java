package io.binnacle.benchmarks.load;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/// Creates and deletes the webhook configurations and policies of one server.
final class AdmissionConfigurations {
  private static final String GROUP = "/apis/admissionregistration.k8s.io/v1/";
  private static final String POLICIES = GROUP + "validatingadmissionpolicies";
  private static final String BINDINGS = GROUP + "validatingadmissionpolicybindings";

  /// The first expression is false for objects named `refused`.
  private static final List<String> EXPRESSIONS =
      List.of(
          "object.metadata.name != 'refused'",
          "has(object.metadata.labels) && 'app' in object.metadata.labels",
          "object.metadata.name.matches('^[a-z0-9-]+$')",
          "size(object.data) <= 16",
          "object.data.all(key, size(object.data[key]) < 1024)");

  private final ApiClient client;

  AdmissionConfigurations(ApiClient client) {
    this.client = client;
  }

  /// The kinds of webhook configurations.
  enum WebhookKind {
    MUTATING("MutatingWebhookConfiguration"),
    VALIDATING("ValidatingWebhookConfiguration");

    private final String kind;

    WebhookKind(String kind) {
      this.kind = kind;
    }

    String path() {
      return GROUP + kind.toLowerCase(Locale.ROOT) + "s";
    }
  }

  /// Creates the configuration of a webhook that is called for new objects of a core resource.
  void createWebhook(WebhookKind kind, String name, String resource, ValidatingWebhook webhook) {
    client.send(
        "POST",
        kind.path(),
        """
        {"apiVersion":"admissionregistration.k8s.io/v1","kind":"%s","metadata":{"name":"%s"},
        "webhooks":[{"name":"%s.example.com","clientConfig":%s,"rules":[%s],
        "sideEffects":"None","admissionReviewVersions":["v1"]}]}
        """
            .formatted(kind.kind, name, name, webhook.clientConfig(), rule(resource)));
  }

  /// Creates a policy of five expressions for new objects of a core resource, and its binding.
  void createPolicy(String name, String resource) {
    client.send(
        "POST",
        POLICIES,
        """
        {"apiVersion":"admissionregistration.k8s.io/v1","kind":"ValidatingAdmissionPolicy",
        "metadata":{"name":"%s"},
        "spec":{"matchConstraints":{"resourceRules":[%s]},"validations":[%s]}}
        """
            .formatted(
                name,
                rule(resource),
                EXPRESSIONS.stream()
                    .map("{\"expression\":\"%s\"}"::formatted)
                    .collect(Collectors.joining(","))));
    client.send(
        "POST",
        BINDINGS,
        """
        {"apiVersion":"admissionregistration.k8s.io/v1","kind":"ValidatingAdmissionPolicyBinding",
        "metadata":{"name":"%s"},"spec":{"policyName":"%s","validationActions":["Deny"]}}
        """
            .formatted(name, name));
  }

  private static String rule(String resource) {
    return """
    {"apiGroups":[""],"apiVersions":["v1"],"operations":["CREATE"],"resources":["%s"]}\
    """
        .formatted(resource);
  }

  void deleteAll() {
    for (WebhookKind kind : WebhookKind.values()) {
      client.send("DELETE", kind.path(), "");
    }
    client.send("DELETE", BINDINGS, "");
    client.send("DELETE", POLICIES, "");
  }
}
