package io.binnacle.apimachinery.selector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LabelSelectorTest {
  /// The texts are in the form in which selectors are written.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "app=web",
        "app=web,tier in (back,front)",
        "app=web,!test",
        "app,tier notin (front)",
        "example.com/app=web-1.2"
      })
  void readsWhatSelectorsWrite(String text) {
    assertThat(LabelSelector.parse(text)).hasToString(text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"app=web,,b", "app in web", "a=b=c", "=b", "a b"})
  void rejectsOtherTexts(String text) {
    assertThatThrownBy(() -> LabelSelector.parse(text)).isInstanceOf(ApiException.class);
  }

  @Test
  void aLabelThatIsRequiredTwiceNeedsBothValues() {
    assertThat(LabelSelector.parse("a=b,a=c").matches(ObjectValue.of("a", Value.of("c"))))
        .isFalse();
  }

  @Test
  void onlyEqualityGivesRequiredLabels() {
    assertThat(LabelSelector.parse("a=b,c==d,e!=f,g in (h,i),j").requiredLabels())
        .isEqualTo(ObjectValue.builder().put("a", "b").put("c", "d").build());
  }

  @Test
  void absentAndInvalidSelectorsSelectNothing() {
    ObjectValue unknownOperator =
        ObjectValue.of(
            "matchExpressions",
            ListValue.of(ObjectValue.builder().put("key", "a").put("operator", "Near").build()));

    assertThat(
            List.of(
                LabelSelector.of(Optional.empty()),
                LabelSelector.ofLabels(ObjectValue.empty()),
                LabelSelector.of(unknownOperator)))
        .allMatch(LabelSelector::selectsNothing)
        .noneMatch(selector -> selector.matches(ObjectValue.empty()))
        .noneMatch(LabelSelector.everything()::equals);
    assertThat(LabelSelector.of(ObjectValue.empty()).selectsEverything()).isTrue();
  }
}
