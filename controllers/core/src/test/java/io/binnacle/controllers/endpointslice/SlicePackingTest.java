package io.binnacle.controllers.endpointslice;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.common.service.SliceChanges;
import io.binnacle.views.discovery.v1.Endpoint;
import io.binnacle.views.discovery.v1.EndpointConditions;
import io.binnacle.views.discovery.v1.EndpointSlice;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlicePackingTest {
  private static final String NONE = "-";
  private static final EndpointSlice TEMPLATE = new EndpointSlice().withLabel("a", "b");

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
    assertThat(changes.deleted().stream().map(EndpointSlice::name).findFirst().orElse(NONE))
        .isEqualTo(deleted);
  }

  private static List<EndpointSlice> slices(String text) {
    return Arrays.stream(text.split(" "))
        .filter(slice -> !slice.equals(NONE))
        .map(slice -> slice.split(":"))
        .map(slice -> TEMPLATE.withName(slice[0]).withEndpoints(endpoints(slice[1])))
        .toList();
  }

  private static List<Endpoint> endpoints(String letters) {
    return letters
        .chars()
        .filter(Character::isLetter)
        .mapToObj(
            letter ->
                new Endpoint()
                    .withAddresses(List.of(Character.toString(Character.toLowerCase(letter))))
                    .withConditions(
                        new EndpointConditions().withReady(Character.isLowerCase(letter))))
        .toList();
  }

  private static String texts(List<EndpointSlice> slices, boolean isNamed) {
    return slices.isEmpty()
        ? NONE
        : slices.stream()
            .map(slice -> (isNamed ? slice.name() + ":" : "") + letters(slice))
            .collect(Collectors.joining(" "));
  }

  private static String letters(EndpointSlice slice) {
    return slice.endpoints().stream()
        .map(endpoint -> endpoint.addresses().getFirst())
        .collect(Collectors.joining());
  }
}
