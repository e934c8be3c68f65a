package io.binnacle.apis.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apis.Kinds;
import io.binnacle.apis.kind.TestWriteContext;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeStrategyTest {
  private static final String[] FIELD = {"status", "nodeInfo", "runningInUserNamespace"};

  @ParameterizedTest
  @CsvSource({"true, false, true", "false, false, false", "false, true, true"})
  void theUserNamespaceIsReportedIfEnabledOrInUse(boolean enabled, boolean inUse, boolean kept) {
    Strategy strategy =
        Kinds.strategy(
            KubernetesRelease.of("1.37").with(FeatureGate.KUBELET_IN_USER_NAMESPACE, enabled),
            "nodes");
    ObjectValue sent = ObjectValue.empty().withAt(Value.of(true), FIELD);
    WriteContext context =
        TestWriteContext.of(UserInfo.of("u"), new ObjectKey("", "n"), Instant.EPOCH, false);

    ObjectValue node = strategy.prepareForStatus(sent, inUse ? sent : ObjectValue.empty(), context);

    assertThat(node.flag(FIELD)).isEqualTo(kept);
  }
}
