package io.binnacle.admission.externalip;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.admission.Notation;
import io.binnacle.admission.Requests;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DenyServiceExternalIpsTest {
  private static final GroupVersionResource SERVICES = GroupVersionResource.core("services");

  private static ObjectValue service(String addresses) {
    return Notation.object("{metadata: {name: a}, spec: {externalIPs: [" + addresses + "]}}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          192.0.2.1, 192.0.2.2 | 192.0.2.2, 192.0.2.1 | true
          192.0.2.1, 192.0.2.2 | 192.0.2.2            | true
          192.0.2.1            | ''                   | true
          192.0.2.1            | 192.0.2.1, 192.0.2.2 | false
          ''                   | 192.0.2.1            | false
          """)
  void aServiceKeepsTheAddressesThatItHas(String before, String after, boolean allowed) {
    Verdict verdict =
        new DenyServiceExternalIps()
            .validate(Requests.update(SERVICES, service(after), service(before)));

    assertThat(verdict instanceof Verdict.Allowed).isEqualTo(allowed);
  }
}
