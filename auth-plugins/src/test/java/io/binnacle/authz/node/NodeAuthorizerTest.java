package io.binnacle.authz.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.authorization.AccessRequest.ResourceAccess;
import io.binnacle.spi.authorization.Decision;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeAuthorizerTest {
  private static final class NoObjects implements ObjectReader {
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
      throw new UnsupportedOperationException();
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
        new NodeAuthorizer(new NoObjects())
            .authorize(
                new ResourceAccess(
                    node, "get", group, "v1", resource, "", "kube-node-lease", "n1"));
    assertThat(decision instanceof Decision.Allow).isEqualTo(isAllowed);
  }
}
