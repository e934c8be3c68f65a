package io.binnacle.admission.unconditional;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.admission.FakeAdmission;
import io.binnacle.admission.Requests;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import org.junit.jupiter.api.Test;

class UnconditionalPluginTest {
  private static final GroupVersionResource NODES = GroupVersionResource.core("nodes");

  @Test
  void oneAllowsAndTheOtherDeniesEveryRequest() {
    AlwaysAdmit admit = new AlwaysAdmit();
    AlwaysDeny deny = new AlwaysDeny();
    for (Operation operation : Operation.values()) {
      assertThat(admit.handles(operation, NODES, "status")).isTrue();
      assertThat(deny.handles(operation, NODES, "status")).isTrue();
    }

    assertThat(admit.validate(Requests.create(NODES, Requests.named("a"))))
        .isEqualTo(Verdict.allowed());
    assertThat(
            deny.mutate(
                Requests.create(NODES, Requests.named("a")).withContext(new FakeAdmission())))
        .isInstanceOfSatisfying(
            Mutation.Denied.class,
            denied ->
                assertThat(denied.status().message())
                    .isEqualTo(
                        "nodes \"a\" is forbidden: admission control is denying all"
                            + " modifications"));
  }
}
