package io.binnacle.cli.command.kubernetes;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.cli.ServerHere;
import io.binnacle.cli.command.CommandRun;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.Tier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag(Tier.FULL)
@Timeout(120)
class VersionChangeCommandsTest {
  private static final String RULES = "/apis/resource.k8s.io/v1/devicetaintrules";

  private static final String CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
  private static final String THINGS = "/apis/example.com/v1/things";

  @TempDir private Path data;

  private CommandRun run(String words) {
    return CommandRun.of(
        data,
        Stream.concat(
                Stream.of(("kubernetes " + words).split(" ", -1)),
                Stream.of("--data-dir", data.toString()))
            .toArray(String[]::new));
  }

  @Test
  void aRollbackListsWhatItHidesAndTheNextUpgradeShowsItAgain() throws Exception {
    String rule =
        "{\"metadata\": {\"name\": \"drain\"}, \"spec\": {\"taint\": {\"key\": \"k\", \"effect\": \"NoSchedule\"}}}";
    String uid;
    try (ServerHere server =
        ServerHere.start(
            data,
            "--store=h2",
            "--kubernetes-version=1.37",
            "--feature-gates=HPAGeneration=false")) {
      uid =
          server
              .admin()
              .send("POST", RULES, "application/json", rule)
              .object()
              .text("metadata", "uid")
              .orElseThrow();

      CommandRun blocked = run("rollback 1.36 --yes");
      assertThat(blocked.status()).isEqualTo(1);
      assertThat(blocked.out())
          .contains("devicetaintrules.resource.k8s.io: no longer served", "      drain\n")
          .contains("could not start on Kubernetes 1.36: --feature-gates", "HPAGeneration")
          .doesNotContain("will not serve certificates.k8s.io");
      String name = server.admin().get("/binnacle/status").object().text("node").orElseThrow();
      String rollback = "rollback v1.36 --ignore-server " + name;
      assertThat(run(rollback + " --dry-run").status()).isZero();
      assertThat(run(rollback).err()).contains("--yes: is required without a terminal");
      assertThat(run("status").out()).contains("The cluster's version is 1.37.");

      assertThat(run(rollback + " --yes").out()).contains("version is now 1.36", "needs a restart");
      assertThat(data.resolve("kubernetes-version")).hasContent("1.36\n");
      assertThat(run(rollback).out()).contains("version is already 1.36", "needs a restart");
    }
    try (ServerHere server = ServerHere.start(data)) {
      assertThat(server.admin().get(RULES + "/drain").status()).isEqualTo(404);
      ObjectValue result =
          JsonReader.readStored(
              run("upgrade 1.37 --yes --fail-on-warnings -o json")
                  .out()
                  .getBytes(StandardCharsets.UTF_8));
      assertThat(result.flag("changed")).isTrue();
      assertThat(result.items("objects", "findings")).isEmpty();
    }
    try (ServerHere server = ServerHere.start(data)) {
      assertThat(server.admin().get(RULES + "/drain").object().text("metadata", "uid"))
          .contains(uid);
    }
  }

  @Test
  void anExportThatKubeApiserverCannotReadNeedsAFlag(@TempDir Path files) throws Exception {
    Path encryption =
        Files.writeString(
            files.resolve("encryption.yaml"),
            """
            apiVersion: apiserver.config.k8s.io/v1
            kind: EncryptionConfiguration
            resources:
            - resources: [devicetaintrules.resource.k8s.io]
              providers: [{aescbc: {keys: [{name: k, secret: MDEyMzQ1Njc4OWFiY2RlZg==}]}}]
            """);
    String rule =
        "{\"metadata\": {\"name\": \"drain\"}, \"spec\": {\"taint\": {\"key\": \"k\", \"effect\": \"NoSchedule\"}}}";
    Path snapshot = files.resolve("snapshot.db");
    try (ServerHere server =
        ServerHere.start(
            data,
            "--store=h2",
            "--kubernetes-version=1.37",
            "--encryption-provider-config=" + encryption)) {
      server.admin().send("POST", RULES, "application/json", rule).object();
      assertThat(run("rollback 1.36 --yes").status()).isZero();

      assertThat(ServerHere.run(1, "export", snapshot.toString(), "--data-dir=" + data))
          .contains("cannot read /registry/devicetaintrules/drain", "--allow-incomplete");
      assertThat(snapshot).doesNotExist();
      ServerHere.run("export", snapshot.toString(), "--data-dir=" + data, "--allow-incomplete");
      assertThat(snapshot).exists();
    }
  }

  @Test
  void aSchedulerFileThatTheOtherVersionRejectsBlocksTheStep(@TempDir Path files) throws Exception {
    Path file =
        Files.writeString(
            files.resolve("scheduler.yaml"),
            """
            apiVersion: kubescheduler.config.k8s.io/v1
            kind: KubeSchedulerConfiguration
            profiles: [{pluginConfig: [{name: DynamicResources, args: {bindingTimeout: 1m}}]}]
            """);
    Path config =
        Files.writeString(
            files.resolve("binnacle.yaml"), "controllers: {scheduler: {config: " + file + "}}");
    try (ServerHere _ =
        ServerHere.start(data, "--store=h2", "--kubernetes-version=1.36", "--config=" + config)) {
      CommandRun blocked = run("rollback 1.35 --yes");
      assertThat(blocked.status()).isEqualTo(1);
      assertThat(blocked.out()).contains("could not start on Kubernetes 1.35", "bindingTimeout");

      assertThat(run("upgrade 1.37 --yes").out())
          .contains("version is now 1.37", "controllers are paused");
    }
  }

  @Test
  void aCustomResourceThatCannotBeUpdatedIsAWarningThatFailsOnRequest() throws Exception {
    // Kubernetes 1.37 rejects a negative offset, and evaluation errors are not ratcheted.
    String schema =
        """
        {"type": "integer", "x-kubernetes-validations": [{"rule": "'a'.indexOf('', self) < 1"}]}
        """;
    try (ServerHere server = ServerHere.start(data, "--store=h2", "--kubernetes-version=1.36")) {
      createThing(server, schema, "-4711");

      CommandRun failed = run("upgrade 1.37 --yes --fail-on-warnings");
      assertThat(failed.status()).isEqualTo(1);
      assertThat(failed.out())
          .contains("Warnings:\n  things.v1.example.com: updates are rejected", "      one\n")
          .doesNotContain("-4711");
      assertThat(failed.err()).contains("has warnings", "nothing was changed");
      assertThat(run("upgrade 1.37 --dry-run --fail-on-warnings").status()).isEqualTo(1);
      assertThat(run("status").out()).contains("The cluster's version is 1.36.");

      CommandRun changed = run("upgrade 1.37 --yes -o json");
      assertThat(changed.status()).isZero();
      assertThat(changed.out()).containsOnlyOnce("stored-objects");
    }
    try (ServerHere server = ServerHere.start(data)) {
      String label = "{\"metadata\": {\"labels\": {\"a\": \"b\"}}}";
      assertThat(
              server
                  .admin()
                  .send("PATCH", THINGS + "/one", "application/merge-patch+json", label)
                  .status())
          .isEqualTo(422);
    }
  }

  @Test
  void aValueOfACustomResourceThatRatchetingKeepsIsNoWarning() throws Exception {
    try (ServerHere server = ServerHere.start(data, "--store=h2", "--kubernetes-version=1.35")) {
      createThing(server, "{\"type\": \"integer\", \"format\": \"int32\"}", "5000000000");

      CommandRun run = run("upgrade 1.36 --dry-run --fail-on-warnings");
      assertThat(run.status()).isZero();
      assertThat(run.out())
          .contains("things.v1.example.com: rejected in new objects", "format int32 in spec")
          .doesNotContain("5000000000");
    }
  }

  private static void createThing(ServerHere server, String specSchema, String spec)
      throws Exception {
    String crd =
        """
        {"metadata": {"name": "things.example.com"},
         "spec": {"group": "example.com", "scope": "Cluster",
           "names": {"plural": "things", "kind": "Thing"},
           "versions": [{"name": "v1", "served": true, "storage": true, "schema":
             {"openAPIV3Schema": {"type": "object", "properties": {"spec": %s}}}}]}}
        """
            .formatted(specSchema);
    String thing =
        """
        {"apiVersion": "example.com/v1", "kind": "Thing", "metadata": {"name": "one"}, "spec": %s}
        """
            .formatted(spec);
    server.admin().send("POST", CRDS, "application/json", crd).object();
    eventually(() -> server.admin().get(THINGS).status() == 200);
    server.admin().send("POST", THINGS, "application/json", thing).object();
  }

  @Test
  void theVersionMustBeANumber() {
    CommandRun run = run("upgrade latest --yes");

    assertThat(run.status()).isEqualTo(2);
    assertThat(run.err()).contains("\"latest\" is not a Kubernetes version such as 1.37");
  }
}
