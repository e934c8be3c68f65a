package io.binnacle.servertests.authorization;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cli.ServerHere;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A server answers as kube-apiserver with the same authorizers does, and has its default roles.
class AccessTablesTest {
  private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/";

  /// In the order in which each is a part of the next.
  private static final List<String> AGGREGATED = List.of("view", "edit", "admin");

  @TempDir private static Path data;
  private static ServerHere server;

  @BeforeAll
  static void start() throws Exception {
    server =
        ServerHere.start(
            data.resolve("data"),
            "--ephemeral",
            // The tables were recorded from this version.
            "--kubernetes-version=1.36",
            "--nodes",
            "0",
            "--controllers",
            "clusterrole-aggregation-controller",
            "--authorization-mode",
            "Node,RBAC");
    for (String table : List.of("rbac", "node")) {
      AccessTable.create(server.admin(), table);
    }
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  private static ObjectValue read(String resource, String name) throws Exception {
    return server.admin().get(RBAC + resource + "/" + name).object();
  }

  @ParameterizedTest
  @ValueSource(strings = {"rbac", "node"})
  void permissionsMatchKubernetes(String table) throws Exception {
    assertThat(AccessTable.read(table).differences(server.admin())).isEmpty();
  }

  /// Escalations, and what nodes write.
  @Test
  void rejectsForbiddenWritesWithKubernetesMessages() throws Exception {
    assertThat(WriteTable.read("writes").differences(server, data.resolve("data/pki/admin.crt")))
        .isEmpty();
  }

  /// Rule by rule, subject by subject.
  @Test
  void theDefaultRolesAreThoseOfKubernetes() throws Exception {
    Map<String, List<Value>> aggregated = aggregated();
    List<String> differences = new ArrayList<>();
    List<ObjectValue> roles = AccessTable.objects("default-roles.json");
    for (ObjectValue role : roles) {
      String name = role.text("metadata", "name").orElseThrow();
      String kind = role.text("kind").orElseThrow();
      String namespace =
          role.text("metadata", "namespace").map(at -> "namespaces/" + at + "/").orElse("");
      ObjectValue here = read(namespace + kind.toLowerCase(Locale.ROOT) + "s", name);
      for (String field : List.of("rules", "subjects", "roleRef", "aggregationRule")) {
        Object expected =
            field.equals("rules") && aggregated.containsKey(name)
                ? aggregated.get(name)
                : role.get(field);
        Object actual =
            field.equals("rules") && aggregated.containsKey(name)
                ? here.items(field)
                : here.get(field);
        if (!expected.equals(actual)) {
          differences.add(kind + " " + name + ": " + field + " is " + actual + ", not " + expected);
        }
      }
    }
    assertThat(differences).isEmpty();
    assertThat(roles).hasSizeGreaterThan(100);
  }

  /// The rules that kube-controller-manager gives to aggregated roles.
  private static Map<String, List<Value>> aggregated() throws Exception {
    Map<String, ObjectValue> roles = new TreeMap<>();
    for (ObjectValue role : AccessTable.objects("default-roles.json")) {
      if (role.text("kind").orElseThrow().equals("ClusterRole")) {
        roles.put(role.text("metadata", "name").orElseThrow(), role);
      }
    }
    Map<String, List<Value>> rules = new TreeMap<>();
    for (String name : AGGREGATED) {
      ObjectValue selector =
          (ObjectValue)
              roles
                  .getOrDefault(name, ObjectValue.empty())
                  .items("aggregationRule", "clusterRoleSelectors")
                  .getFirst();
      ObjectValue labels = selector.object("matchLabels").orElseThrow();
      Set<Value> all = new LinkedHashSet<>();
      roles.forEach(
          (other, role) -> {
            boolean isPart =
                role.text("metadata", "labels", labels.nameAt(0))
                    .equals(labels.text(labels.nameAt(0)));
            if (isPart) {
              all.addAll(rules.getOrDefault(other, role.items("rules")));
            }
          });
      rules.put(name, List.copyOf(all));
    }
    return rules;
  }
}
