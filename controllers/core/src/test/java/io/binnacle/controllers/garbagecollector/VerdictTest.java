package io.binnacle.controllers.garbagecollector;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.model.GroupVersionKind;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VerdictTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                         | false | Background | Keep[]
          EXISTS                     | true  | Background | Keep[]
          UNOBSERVED                 | false | Background | Keep[]
          EXISTS ABSENT              | false | Background | Release[owners=[1]]
          ABSENT UNOBSERVED          | false | Background | Release[owners=[0]]
          DELETES_DEPENDENTS EXISTS  | true  | Background | Release[owners=[0]]
          ABSENT                     | true  | Background | Delete[policy=Background]
          ABSENT ABSENT              | false | Orphan     | Delete[policy=Orphan]
          ABSENT                     | false | Foreground | Delete[policy=Foreground]
          DELETES_DEPENDENTS         | false | Background | Delete[policy=Background]
          DELETES_DEPENDENTS         | true  | Orphan     | Delete[policy=Foreground]
          DELETES_DEPENDENTS ABSENT  | true  | Background | Delete[policy=Foreground]
          """)
  void dependsOnAllOwners(String states, boolean hasDependents, String policy, String verdict) {
    Map<OwnerRef, OwnerState> owners = new LinkedHashMap<>();
    for (String state : states.split(" ", -1)) {
      if (!state.isEmpty()) {
        owners.put(
            new OwnerRef(
                new GroupVersionKind("", "v1", "ConfigMap"),
                "owner",
                String.valueOf(owners.size()),
                false,
                false),
            OwnerState.valueOf(state));
      }
    }
    assertThat(Verdict.of(owners, hasDependents, policy)).hasToString(verdict);
  }
}
