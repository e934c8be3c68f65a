package io.binnacle.apis.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Which changes of the default flow control objects the server undoes.
final class FlowControlObjectsTest {
  private static final FlowControlObjects OBJECTS = new FlowControlObjects();
  private static final String ANNOTATION = "apf.kubernetes.io/autoupdate-spec";

  private static ObjectValue level(String name) {
    return OBJECTS.bootstrapObjects().stream()
        .filter(object -> object.text("kind").equals(Optional.of("PriorityLevelConfiguration")))
        .filter(object -> object.text("metadata", "name").equals(Optional.of(name)))
        .findFirst()
        .orElseThrow();
  }

  private static Optional<Long> shares(ObjectValue level) {
    return level.integer("spec", "limited", "nominalConcurrencyShares");
  }

  @ParameterizedTest
  @CsvSource({
    // name, annotation, generation, whether the change is undone, annotation afterwards
    "workload-low, true,  2, true,  true",
    "workload-low, false, 2, false, false",
    "workload-low, ,      1, true,  true",
    "workload-low, ,      2, false, false",
    "workload-low, maybe, 2, false, false",
    "workload-low, F,     1, false, F",
    "catch-all,    false, 2, true,  true",
  })
  void keepsChangesIfAutoUpdateIsDisabled(
      String name, String annotation, long generation, boolean isUndone, String newAnnotation) {
    ObjectValue wanted = level(name);
    ObjectValue changed =
        wanted
            .withAt(Value.of(77), "spec", "limited", "nominalConcurrencyShares")
            .withAt(Value.of(generation), "metadata", "generation")
            .withAt(
                annotation == null
                    ? ObjectValue.empty()
                    : ObjectValue.of(ANNOTATION, Value.of(annotation)),
                "metadata",
                "annotations");

    ObjectValue stored = OBJECTS.reconcile(wanted, changed);

    assertThat(shares(stored)).isEqualTo(isUndone ? shares(wanted) : Optional.of(77L));
    assertThat(stored.text("metadata", "annotations", ANNOTATION)).contains(newAnnotation);
  }

  @Test
  void howMuchTheExemptLevelLendsIsTheAdministratorsChoice() {
    ObjectValue wanted = level("exempt");
    ObjectValue changed = wanted.withAt(Value.of(50), "spec", "exempt", "lendablePercent");
    assertThat(OBJECTS.reconcile(wanted, changed)).isEqualTo(changed);
  }

  @Test
  void onlyObjectsOfTheServerBecomeObsolete() {
    ObjectValue old = level("exempt").withAt(Value.of("ancient"), "metadata", "name");
    assertThat(OBJECTS.isObsolete(old)).isTrue();
    assertThat(OBJECTS.isObsolete(level("exempt"))).isFalse();
    assertThat(OBJECTS.isObsolete(old.withoutAt("metadata", "annotations"))).isFalse();
    assertThat(
            OBJECTS.isObsolete(
                old.withAt(Value.of("false"), "metadata", "annotations", ANNOTATION)))
        .isFalse();
  }
}
