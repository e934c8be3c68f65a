package io.binnacle.apimachinery.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertificateRequestCheckTest {
  /// With `O=dev, CN=system:masters`.
  private static final String REQUEST =
      """
      3081e23081890201003027310c300a060355040a0c036465763117301506035504030c0e73797374656d3a6d61\
      73746572733059301306072a8648ce3d020106082a8648ce3d0301070342000408c01fed85f7804812b76644df\
      387f349455778e21d345e607db79a3d51ab57f46a53e6ea3e3b12756b5037af150821a43d6db7eaa6c72833181\
      ebc05e72ca9da000300a06082a8648ce3d0403020348003045022053d253fba7e15b3882e6ad49eac760039579\
      3b8f986e1901a8514be43537f50e022100a931e5e26ef9129f885211d5cfd280d27ae423f2d83bfee38ca35b94\
      8a0b9de5""";

  /// The errors are kube-apiserver's. The last goes on there with the details of Go's parser.
  @ParameterizedTest
  @CsvSource({
    "06035504030c0e73, ",
    "06035504030c0e5a, x509: ECDSA verification failure",
    "06035504030c0ec0, asn1: invalid UTF-8 string",
    "58035504030c0e73, asn1: structure error: tags don't match"
  })
  void aChangedSubjectIsRefused(String commonName, String error) {
    byte[] der = HexFormat.of().parseHex(REQUEST.replace("06035504030c0e73", commonName));
    String pem =
        "-----BEGIN CERTIFICATE REQUEST-----\n%s\n-----END CERTIFICATE REQUEST-----\n"
            .formatted(Base64.getEncoder().encodeToString(der));

    assertThat(CertificateRequestCheck.error(pem.getBytes(StandardCharsets.US_ASCII)))
        .isEqualTo(Optional.ofNullable(error));
  }
}
