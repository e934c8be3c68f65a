package io.binnacle.server;

import static io.binnacle.server.SharedStore.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.value.ObjectValue;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PoliciesOnServersTest {
  private static final String GROUP = "/apis/admissionregistration.k8s.io/v1/";
  private static final String POLICIES = GROUP + "validatingadmissionpolicies";
  private static final String MAPS = "/api/v1/namespaces/default/configmaps";

  private final SharedStore store = new SharedStore();
  private final List<MemberServer> nodes = new ArrayList<>();
  @TempDir private Path scratch;

  @BeforeEach
  void start() throws Exception {
    for (String name : List.of("a", "b", "c")) {
      nodes.add(new MemberServer(name, store, scratch));
    }
    for (MemberServer node : nodes) {
      node.ready();
    }
  }

  @AfterEach
  void stop() {
    nodes.reversed().forEach(MemberServer::close);
    store.close();
  }

  private static String policy(String expression, String message) {
    return """
    {"metadata": {"name": "one"}, "spec": {
      "matchConstraints": {"resourceRules": [{"apiGroups": [""], "apiVersions": ["v1"],
        "operations": ["CREATE"], "resources": ["configmaps"]}]},
      "validations": [{"expression": "%s", "message": "%s"}]}}
    """
        .formatted(expression, message);
  }

  private static void create(MemberServer node, String path, String body) {
    assertThat(node.send("POST " + path, body).code()).isEqualTo(201);
  }

  /// Waits until each node refuses a ConfigMap with a message.
  private void awaitRefusals(String message) {
    for (MemberServer node : nodes) {
      eventually(
          message,
          () ->
              node.send("POST " + MAPS + "?dryRun=All", "{\"metadata\": {\"name\": \"one\"}}")
                  .text()
                  .contains(message));
    }
  }

  @Test
  void changedPolicyComesIntoForceOnEveryNode() {
    create(nodes.get(0), POLICIES, policy("false", "first"));
    create(
        nodes.get(1),
        GROUP + "validatingadmissionpolicybindings",
        """
        {"metadata": {"name": "one"}, "spec": {"policyName": "one", "validationActions": ["Deny"]}}
        """);
    awaitRefusals("denied request: first");
    nodes.get(2).merge(POLICIES + "/one", policy("1 > 2", "second"));
    awaitRefusals("denied request: second");
  }

  @Test
  void leaderAloneWritesTypeErrorsIntoTheStatus() {
    create(nodes.get(1), POLICIES, policy("object.none == 1", "no"));
    List<ObjectValue> found = new ArrayList<>();
    eventually(
        "the status has warnings",
        () -> {
          found.add(nodes.get(2).get(POLICIES + "/one").body());
          return found.getLast().integer("status", "observedGeneration").isPresent();
        });
    assertThat(found.getLast().items("status", "typeChecking", "expressionWarnings")).hasSize(1);
    assertThat(found.getLast().at("status", "typeChecking").orElseThrow().toString())
        .contains("/v1, Kind=ConfigMap", "undefined field 'none'");
  }
}
