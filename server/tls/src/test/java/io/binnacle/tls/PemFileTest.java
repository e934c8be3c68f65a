package io.binnacle.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.binnacle.files.PemFile;
import io.binnacle.spi.SpiException;
import io.binnacle.x509.PemBundle;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.spec.ECGenParameterSpec;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PemFileTest {
  private static String certificate = "";
  private static String rsaKey = "";
  private static KeyPair rsa;

  @TempDir Path directory;

  @BeforeAll
  static void createKeys() throws Exception {
    certificate = KeyPairFiles.pem(Wish.ca("ca", 0).selfSigned().certificate());
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(2048);
    rsa = generator.generateKeyPair();
    rsaKey = Pem.privateKey(rsa);
  }

  private PemBundle read(String text, Charset encoding) throws Exception {
    return PemFile.read(Files.write(directory.resolve("f.pem"), text.getBytes(encoding)));
  }

  /// As editors, Windows and people who paste leave them.
  @ParameterizedTest
  @ValueSource(strings = {"plain", "crlf", "bom", "utf16", "indented", "trailing", "one line"})
  void readsHandEditedFiles(String form) throws Exception {
    String both = "# the old one\n\n" + certificate + "\nsubject=CN=n\u00e9w\n" + certificate;
    String text =
        switch (form) {
          case "crlf" -> both.replace("\n", "\r\n");
          case "bom", "utf16" -> "\uFEFF" + both;
          case "indented" -> both.replace("\n", "\n    ");
          case "trailing" -> both.replace("\n", " \t\n");
          case "one line" -> both.replace("\n", " ");
          default -> both;
        };
    assertThat(
            read(text, form.equals("utf16") ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_8)
                .certificates())
        .hasSize(2);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "cut | :3: \"-----END CERTIFICATE-----\" is missing",
        "typo | :3: the text of the CERTIFICATE is damaged",
        "other | :3: the CERTIFICATE cannot be read",
        "encrypted | :3: the key is encrypted; decrypt it with \"openssl pkey -in",
        "key | : contains no certificate as PEM, only PRIVATE KEY",
        "empty | : contains no certificate as PEM",
      })
  void aDamagedFileIsRejectedWithItsLine(String form, String message) {
    String text =
        switch (form) {
          case "cut" -> certificate.substring(0, 200);
          case "typo" -> certificate.replaceFirst("\nMII", "\nM*I");
          case "other" -> "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n";
          case "encrypted" ->
              """
              -----BEGIN RSA PRIVATE KEY-----
              Proc-Type: 4,ENCRYPTED

              AAAA
              -----END RSA PRIVATE KEY-----
              """;
          case "key" -> rsaKey;
          default -> "";
        };
    assertThat(
            catchThrowableOfType(
                SpiException.class,
                () -> read("# comment\n\n" + text, StandardCharsets.UTF_8).certificates()))
        .hasMessageStartingWith(directory.resolve("f.pem") + message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"secp256r1", "secp384r1", "secp521r1"})
  void thePublicKeyIsCalculatedFromThePrivateOne(String curve) throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec(curve));
    KeyPair pair = generator.generateKeyPair();
    for (String key : List.of(Pem.privateKey(pair), Pem.clientKey(pair))) {
      assertThat(read(key, StandardCharsets.UTF_8).publicKeys()).containsExactly(pair.getPublic());
    }
  }

  @Test
  void publicKeysComeFromEveryKindOfBlock() throws Exception {
    String text = rsaKey + certificate + Pem.publicKey(rsa.getPublic());
    List<PublicKey> keys = read(text, StandardCharsets.UTF_8).publicKeys();
    assertThat(keys).hasSize(3).startsWith(rsa.getPublic()).endsWith(rsa.getPublic());
  }
}
