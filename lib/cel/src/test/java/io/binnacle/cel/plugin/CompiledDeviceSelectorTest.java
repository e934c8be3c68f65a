package io.binnacle.cel.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompiledDeviceSelectorTest {
  private static final ObjectValue GPU =
      JsonReader.readStored(
          """
          {"attributes": {"model": {"string": "A100"}, "cores": {"int": 80},
             "firmware": {"version": "1.2.3"}, "other.com/new": {"bool": true}},
           "capacity": {"memory": {"value": "40Gi"}}}
          """
              .getBytes(StandardCharsets.UTF_8));

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
          device.driver == 'gpu.io' || device.driver == 'other'; true
          device.driver == 'other' && device.attributes['other'].missing; false
          device.attributes['gpu.io'].model == 'A100'; true
          device.attributes['gpu.io'].cores > 80; false
          !device.attributes['other.com'].new; false
          device.attributes['gpu.io'].firmware.isGreaterThan(semver('1.2.0')); true
          device.capacity['gpu.io'].memory.compareTo(quantity('41Gi')) >= 0; false
          cel.bind(gpu, device.attributes['gpu.io'], gpu.cores == 80 && 'model' in gpu); true
          has(device.attributes['unknown.com'].model); false
          device.attributes['unknown.com'].?model.orValue('none') == 'none'; true
          device.allowMultipleAllocations; false
          device.attributes['other.com'].model == 'A100'; no such key: model
          device.attributes['gpu.io'].model; CEL result of type string could not be converted to bool
          """)
  void evaluates(String expression, String outcome) throws SpiException {
    CompiledDeviceSelector selector =
        new CompiledDeviceSelector(KubernetesRelease.DEFAULT.version(), expression);
    String result;
    try {
      result = String.valueOf(selector.selects("gpu.io", GPU));
    } catch (SpiException e) {
      result = e.getMessage();
    }
    assertThat(result).isEqualTo(outcome);
  }

  @Test
  void aStoredSelectorCanUseTheNewFunctionsOf137() throws SpiException {
    CompiledDeviceSelector selector =
        new CompiledDeviceSelector(
            KubernetesRelease.of("1.37").version(),
            "device.attributes['gpu.io'].model.includes('A100')");

    assertThat(selector.selects("gpu.io", GPU)).isTrue();
  }
}
