package io.binnacle.authz.abac;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.binnacle.authz.TestContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.Decision;
import io.binnacle.spi.authorization.RuleSet;
import io.binnacle.spi.model.UserInfo;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AbacAuthorizerTest {
  private static final String POLICIES =
      """
      # Comments and empty lines are left out.

      {"apiVersion": "abac.authorization.kubernetes.io/v1beta1", "kind": "Policy", "spec": {"user": "alice", "namespace": "*", "resource": "*", "apiGroup": "*"}}
      {"apiVersion": "abac.authorization.kubernetes.io/v1beta1", "kind": "Policy", "spec": {"user": "bob", "namespace": "a", "resource": "pods", "readonly": true}}
        {"apiVersion": "abac.authorization.kubernetes.io/v1beta1", "kind": "Policy", "spec": {"group": "dev", "user": "carol", "namespace": "a", "resource": "pods"}}
      {"apiVersion": "abac.authorization.kubernetes.io/v1beta1", "kind": "Policy", "spec": {"user": "*", "nonResourcePath": "/logs/*", "readonly": true}}
      {"user": "old", "resource": "pods"}
      {"group": "older", "readonly": true}
      {"apiVersion": "abac.authorization.kubernetes.io/v1beta1", "kind": "Policy", "spec": {"namespace": "*", "resource": "*"}}
      """;

  @TempDir Path directory;

  private AbacAuthorizer authorizer(String policies) throws Exception {
    Path file = Files.writeString(directory.resolve("policies"), policies);
    AbacAuthorizer authorizer = new AbacAuthorizer(file, new TestContext());
    authorizer.start();
    return authorizer;
  }

  private static UserInfo user(String text) {
    String[] names = text.split("\\+", -1);
    return new UserInfo(names[0], "", List.of(names).subList(1, names.length), Map.of());
  }

  @ParameterizedTest
  @CsvSource({
    "alice, delete, apps/deployments, b, true",
    "alice, get, /logs/x, '', false",
    "bob, get, /pods, a, true",
    "bob, create, /pods, a, false",
    "bob, get, /pods, b, false",
    "bob, get, apps/pods, a, false",
    "carol, get, /pods, a, false",
    "carol+dev, create, /pods, a, true",
    "dave+dev, create, /pods, a, false",
    "eve+system:authenticated, get, /logs/x, '', true",
    "eve+system:authenticated, post, /logs/x, '', false",
    "eve+system:authenticated, get, /logs, '', false",
    "eve, get, /logs/x, '', false",
    "old, delete, x.example.com/pods, b, true",
    "old, get, /secrets, b, false",
    "x+older, get, /secrets, b, true",
    "x+older, get, /metrics, '', true",
    "x+older, delete, /secrets, b, false",
  })
  void policyAllowsMatchingRequests(
      String user, String verb, String target, String namespace, boolean allowed) throws Exception {
    boolean isPath = namespace.isEmpty();
    String[] parts = target.split("/", 2);
    AccessRequest request =
        isPath
            ? new AccessRequest.PathAccess(user(user), verb, target)
            : new AccessRequest.ResourceAccess(
                user(user), verb, parts[0], "v1", parts[1], "", namespace, "x");
    assertThat(authorizer(POLICIES).authorize(request))
        .isEqualTo(allowed ? new Decision.Allow("") : new Decision.NoOpinion("No policy matched."));
  }

  @Test
  void rulesAreThePoliciesOfTheUser() throws Exception {
    RuleSet rules = authorizer(POLICIES).rulesFor(user("bob"), "a");
    assertThat(rules.resourceRules())
        .containsExactly(
            new RuleSet.ResourceRule(
                List.of("get", "list", "watch"), List.of(""), List.of("pods"), List.of()));
    assertThat(rules.complete()).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{\"user\": \"a\",} | :2: ",
        "user: a | :2: each policy must be a JSON object on a single line",
        "{\"user\": \"a\", \"readOnly\": true} | :2: unknown field \"readOnly\"; did you mean"
            + " \"readonly\"?",
        "{\"user\": \"a\", \"readonly\": \"true\"} | :2: \"readonly\" must be true or false",
        "{\"apiVersion\": \"v1\", \"kind\": \"Policy\"} | :2: must have \"apiVersion\"",
        "{“user”: “a”} | :2: ",
      })
  void rejectsInvalidPolicyWithLineNumber(String line, String message) {
    assertThat(
            catchThrowableOfType(SpiException.class, () -> authorizer("# one\r\n" + line + "\r\n")))
        .hasMessageStartingWith(directory.resolve("policies") + message);
  }
}
