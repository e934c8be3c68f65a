package io.binnacle.controllers.endpointslice;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlicePackingTest {
  private static final String NONE = "-";
  private static final ObjectValue TEMPLATE =
      ObjectValue.of("metadata", ObjectValue.of("labels", ObjectValue.of("a", Value.of("b"))));

  /// Slices are written as `name:endpoints`; an endpoint is a letter, in capitals if it is not as
  /// it should be. Columns: existing slices, desired endpoints; slices that are created, updated
  /// and deleted.
  @ParameterizedTest
  @CsvSource({
    "-,         ab,     ab,   -,      -",
    "-,         abcdef, 'abcd ef', -, -",
    "x:ab,      ab,     -,    -,      -",
    "x:aB,      ab,     -,    x:ab,   -",
    "x:abc,     ac,     -,    x:ac,   -",
    "x:abc,     -,      -,    -,      x",
    "x:ab y:c,  abcd,   -,    x:abd,  -",
    "x:ab y:cd, abcdefg, efg, -,      -",
    "x:abc y:d, abdef,  -,    x:abef, -",
    "x:abcd y:e, aef,   -,    x:af,   -",
  })
  void changesFewSlices(
      String existing, String desired, String created, String updated, String deleted) {
    SliceChanges changes = new SlicePacking(TEMPLATE, 4).pack(slices(existing), endpoints(desired));
    assertThat(texts(changes.created(), false)).isEqualTo(created);
    assertThat(texts(changes.updated(), true)).isEqualTo(updated);
    assertThat(changes.deleted().stream().map(ObjectMeta::name).findFirst().orElse(NONE))
        .isEqualTo(deleted);
  }

  private static List<ObjectValue> slices(String text) {
    return Arrays.stream(text.split(" "))
        .filter(slice -> !slice.equals(NONE))
        .map(slice -> slice.split(":"))
        .map(
            slice ->
                TEMPLATE
                    .withAt(Value.of(slice[0]), "metadata", "name")
                    .with("endpoints", new ListValue(List.copyOf(endpoints(slice[1])))))
        .toList();
  }

  private static List<ObjectValue> endpoints(String letters) {
    return letters
        .chars()
        .filter(Character::isLetter)
        .mapToObj(
            letter ->
                ObjectValue.builder()
                    .put(
                        "addresses",
                        ListValue.of(Value.of(Character.toString(Character.toLowerCase(letter)))))
                    .put(
                        "conditions",
                        ObjectValue.of("ready", Value.of(Character.isLowerCase(letter))))
                    .build())
        .toList();
  }

  private static String texts(List<ObjectValue> slices, boolean isNamed) {
    return slices.isEmpty()
        ? NONE
        : slices.stream()
            .map(slice -> (isNamed ? ObjectMeta.name(slice) + ":" : "") + letters(slice))
            .collect(Collectors.joining(" "));
  }

  private static String letters(ObjectValue slice) {
    return slice.objects("endpoints").stream()
        .map(endpoint -> endpoint.texts("addresses").getFirst())
        .collect(Collectors.joining());
  }
}
