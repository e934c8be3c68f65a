package io.binnacle.authz.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.authorization.AccessRequest.ResourceAccess;
import io.binnacle.spi.authorization.Decision;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeAuthorizerTest {
  private static final class NoObjects implements ObjectReader {
    boolean synced;

    @Override
    public Optional<ObjectValue> get(GroupVersionResource resource, ObjectKey key) {
      return Optional.empty();
    }

    @Override
    public List<ObjectValue> list(GroupVersionResource resource, String namespace) {
      return List.of();
    }

    @Override
    public Following follow(GroupVersionResource resource, Observer observer) {
      return new Following() {
        @Override
        public boolean synced() {
          return synced;
        }

        @Override
        public void close() {}
      };
    }

    @Override
    public Following followBeforeResponse(GroupVersionResource resource, Observer observer) {
      return follow(resource, observer);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "coordination.k8s.io, leases, true",
    "k8s.io, leases.coordination, false",
    "'', leases.coordination.k8s.io, false",
  })
  void aDotInTheResourceDoesNotSelectAnotherGroup(String group, String resource, boolean isAllowed)
      throws Exception {
    UserInfo node = UserInfo.of("system:node:n1", "system:nodes");
    Decision decision =
        new NodeAuthorizer(new NoObjects(), KubernetesRelease.DEFAULT.defaults())
            .authorize(
                new ResourceAccess(
                    node, "get", group, "v1", resource, "", "kube-node-lease", "n1"));
    assertThat(decision instanceof Decision.Allow).isEqualTo(isAllowed);
  }

  @ParameterizedTest
  @CsvSource({"1.34, '', true", "1.34, events.k8s.io, false", "1.35, events.k8s.io, true"})
  void nodesWriteEventsOfTheNewerGroupSinceKubernetes135(
      String version, String group, boolean isAllowed) throws Exception {
    UserInfo node = UserInfo.of("system:node:n1", "system:nodes");

    Decision decision =
        new NodeAuthorizer(new NoObjects(), KubernetesRelease.of(version).defaults())
            .authorize(new ResourceAccess(node, "create", group, "v1", "events", "", "ns", ""));

    assertThat(decision instanceof Decision.Allow).isEqualTo(isAllowed);
  }

  @Test
  void kubeletsRetryUntilTheRelationsAreLoaded() throws Exception {
    NoObjects objects = new NoObjects();
    NodeAuthorizer authorizer = new NodeAuthorizer(objects, KubernetesRelease.DEFAULT.defaults());
    authorizer.start();
    UserInfo node = UserInfo.of("system:node:n1", "system:nodes");
    assertThatThrownBy(() -> authorizer.authorize(get(node, "configmaps")))
        .cause()
        .isInstanceOfSatisfying(
            ApiException.class, e -> assertThat(e.status().code()).isEqualTo(503));
    assertThat(authorizer.authorize(get(node, "nodes"))).isInstanceOf(Decision.Allow.class);
    assertThat(authorizer.authorize(get(UserInfo.of("alice"), "configmaps")))
        .isEqualTo(Decision.noOpinion());

    objects.synced = true;
    assertThat(authorizer.authorize(get(node, "configmaps")).reason())
        .isEqualTo("no relationship found between node 'n1' and this object");
  }

  @ParameterizedTest
  @CsvSource({"create, podcertificaterequests", "list, clustertrustbundles"})
  void certificatesAndTrustBundlesNeedTheirGates(String verb, String resource) throws Exception {
    UserInfo node = UserInfo.of("system:node:n1", "system:nodes");
    ResourceAccess access =
        new ResourceAccess(node, verb, "certificates.k8s.io", "v1", resource, "", "", "");
    for (String version : List.of("1.36", "1.37")) {
      for (boolean isEnabled : List.of(true, false)) {
        KubernetesFeatures features =
            KubernetesRelease.of(version)
                .features(
                    Map.of(
                        "PodCertificateRequest", isEnabled,
                        "ClusterTrustBundle", isEnabled,
                        "ClusterTrustBundleProjection", isEnabled));

        Decision decision = new NodeAuthorizer(new NoObjects(), features).authorize(access);

        assertThat(decision instanceof Decision.Allow).as(version).isEqualTo(isEnabled);
      }
    }
  }

  private static ResourceAccess get(UserInfo user, String resource) {
    return new ResourceAccess(user, "get", "", "v1", resource, "", "ns", "n1");
  }
}
