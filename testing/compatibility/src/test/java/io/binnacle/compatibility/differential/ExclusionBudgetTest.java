package io.binnacle.compatibility.differential;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonNull;
import org.junit.jupiter.api.Test;

class ExclusionBudgetTest {
  private static final Step EXCLUDED =
      Step.of("DELETE", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions?limit=1");

  private final ExclusionBudget budget = new ExclusionBudget();

  @Test
  void oneKindMayLoseHalfOfItsStepsButAWholeRunFewer() {
    assertThat(budget.allows("crds", Step.of("GET", "/a"), JsonNull.INSTANCE)).isTrue();
    assertThat(budget.allows("crds", EXCLUDED, JsonNull.INSTANCE)).isFalse();

    assertThat(budget.exceeded(/* hasAllKinds= */ false)).isEmpty();
    assertThat(budget.exceeded(/* hasAllKinds= */ true)).containsExactly("excluded steps: 1 of 2");

    assertThat(budget.allows("crds", EXCLUDED, JsonNull.INSTANCE)).isFalse();

    assertThat(budget.exceeded(/* hasAllKinds= */ false))
        .containsExactly("excluded steps of crds: 2 of 3");
  }
}
