package io.binnacle.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.cluster.release.ClusterFeatures;
import io.binnacle.cluster.release.Feature;
import io.binnacle.cluster.release.ThisRelease;
import io.binnacle.server.storage.FeatureCheck;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Release;
import io.binnacle.spi.value.Bytes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A feature is used only when all members know it.
@Timeout(120)
class MixedReleasesTest {
  private static final String REFUSAL =
      " cannot be used until all members support it; upgrade b (first-release) first";

  private final SharedStore store = new SharedStore();
  private final ClusterFeatures features = new ClusterFeatures(store.member("a"));
  @TempDir private Path directory;

  @AfterEach
  void stop() {
    store.close();
  }

  private void otherMemberRuns(Optional<Release> release) {
    store.releases = Map.of("a", Optional.of(ThisRelease.get()), "b", release);
  }

  @Test
  void onlyTheFirstUseWaitsForASilentMember() throws Exception {
    otherMemberRuns(Optional.empty());
    List<String> stages = new ArrayList<>();
    FeatureCheck check =
        new FeatureCheck(
            store.member("a"),
            stage -> {
              stages.add(stage);
              otherMemberRuns(Optional.of(ThisRelease.get()));
            });
    check.turnOn(Feature.ETCD_ENDPOINT, "--etcd-port");
    assertThat(features.inUse()).containsExactly("etcd-endpoint");
    otherMemberRuns(Optional.empty());
    check.turnOn(Feature.ETCD_ENDPOINT, "--etcd-port");
    assertThat(stages)
        .singleElement()
        .asString()
        .startsWith("--etcd-port: waiting to learn the release of b;");
  }

  @Test
  void aFeatureOfALaterReleaseFailsStartup() throws Exception {
    Change record = new Change.Put(Bytes.utf8("/binnacle/features/sails"), Bytes.utf8("9"), 0);
    var _ = store.state.commit(new Commit(List.of(), List.of(record), Deadline.usual()));
    try (MemberServer server = new MemberServer(store.member("a"), directory)) {
      assertThatThrownBy(server::ready)
          .hasMessageContaining(
              "the store uses features that this release does not support (sails)");
    }
  }

  @Test
  void customResourcesWaitForOlderMembersButNotForSilentOnes() throws Exception {
    String definition =
        """
        {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
         "metadata": {"name": "boats.example.com"},
         "spec": {"group": "example.com", "scope": "Cluster",
           "names": {"plural": "boats", "kind": "Boat"},
           "versions": [{"name": "v1", "served": true, "storage": true,
             "schema": {"openAPIV3Schema": {"type": "object"}}}]}}
        """;
    String boat =
        """
        {"apiVersion": "example.com/v1", "kind": "Boat", "metadata": {"name": "dinghy"}}
        """;
    String create = "POST /apis/example.com/v1/boats";
    otherMemberRuns(Optional.of(Release.FIRST));
    try (MemberServer server = new MemberServer(store.member("a"), directory).ready()) {
      String definitions = "POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions";
      assertThat(server.send(definitions, definition).code()).isEqualTo(201);
      MemberServer.Answer refused = server.send(create, boat);
      assertThat(refused.code()).isEqualTo(503);
      assertThat(refused.body().text("message")).contains("the feature custom-resources" + REFUSAL);

      otherMemberRuns(Optional.empty());
      SharedStore.eventually(
          "the members are asked again",
          () -> server.send(create + "?dryRun=All", boat).code() == 201);
      assertThat(features.inUse()).isEmpty();
      assertThat(server.send(create, boat).code()).isEqualTo(201);
      assertThat(server.get("/binnacle/status").text())
          .contains("\"featuresInUse\":[\"custom-resources\"]", "\"knownFeatures\":[");
    }
  }
}
