package io.binnacle.apis.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apis.Kinds;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Strings of named Go types, such as enums, are printed as JSON, others as Go quotes them.
class GoStringTypesTest {
  private static final String ODD = "<\\u0001";
  private static final String JSON = "\"\\u003c\\u0001\"";
  private static final String QUOTED = "\"<\\x01\"";

  private static String errors(String resource, String spec) {
    ObjectValue object =
        JsonReader.readStored(
            ("{\"spec\":" + spec.replace('\'', '"').replace("ODD", ODD) + "}")
                .getBytes(StandardCharsets.UTF_8));
    List<FieldError> errors =
        Kinds.of(resource).validateCreate(object, object, ObjectValue.empty());
    return errors.stream()
        .map(error -> error.path() + ": " + error.body())
        .collect(Collectors.joining("\n"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "services | {'type':'ODD'} | spec.type: Unsupported value:",
        "services | {'ports':[{'port':1,'protocol':'ODD'}]} |"
            + " spec.ports[0].protocol: Unsupported value:",
        "resourcequotas | {'hard':{'ODD':'1'}} | Invalid value:",
        "limitranges | {'limits':[{'type':'ODD'}]} | spec.limits[0].type: Invalid value:",
        "poddisruptionbudgets.policy | {'minAvailable':'ODD'} | spec.minAvailable: Invalid value:",
        "persistentvolumeclaims | {'accessModes':['ODD']} | spec.accessModes: Unsupported value:",
        "daemonsets.apps | {'selector':{'matchExpressions':[{'key':'a','operator':'ODD'}]}} |"
            + " spec.selector.matchExpressions[0].operator: Invalid value:",
        "daemonsets.apps | {'template':{'spec':{'os':{'name':'ODD'},'restartPolicy':'ODD'}}} |"
            + " spec.template.spec.os: Unsupported value:",
      })
  void namedTypesArePrintedAsJson(String resource, String spec, String start) {
    assertThat(errors(resource, spec)).contains(start + " " + JSON);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "customresourcedefinitions.apiextensions.k8s.io | {'scope':'ODD'} |"
            + " spec.scope: Unsupported value:",
        "services | {'trafficDistribution':'ODD'} | spec.trafficDistribution: Unsupported value:",
        "persistentvolumes | {'glusterfs':{'endpointsNamespace':'ODD'}} |"
            + " spec.glusterfs.endpointsNamespace: Invalid value:",
      })
  void otherStringsAreQuoted(String resource, String spec, String start) {
    assertThat(errors(resource, spec)).contains(start + " " + QUOTED);
  }
}
