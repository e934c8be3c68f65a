package io.binnacle.backend.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.files.TextFile;
import java.io.FileNotFoundException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The configuration, without a database.
class ConfigTest {
  private static PostgresPlugin.Config config(String url, Optional<Path> passwordFile) {
    return new PostgresPlugin.Config(url, passwordFile, 8, Duration.ofMinutes(5));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "postgres://binnacle:sesame@db/binnacle",
        "jdbc:postgresql://binnacle:sesame@db/binnacle",
        "jdbc:postgresql://db/binnacle&password=sesame",
        "jdbc:postgresql://db/a/b?password=sesame",
        "jdbc:postgresql://db/binnacle?password=sesame%"
      })
  void anInvalidUrlIsRejectedWithoutItsPassword(String url) {
    assertThatThrownBy(() -> config(url, Optional.empty()))
        .hasMessage("url must have the form jdbc:postgresql://HOST/DATABASE?user=NAME");
  }

  @ParameterizedTest
  @CsvSource({"'', 2", "?connectTimeout=10, 10", "?user=a&connectTimeout=0, 0"})
  void aDeadHostIsGivenUpBeforeTheServersRowExpires(String parameters, int seconds) {
    String url = "jdbc:postgresql://a,b/binnacle" + parameters;
    assertThat(
            new ConnectionSource(config(url, Optional.empty()), TextFile::read).getConnectTimeout())
        .isEqualTo(seconds);
  }

  @Test
  void aMissingPasswordFileIsFoundWithoutConnecting(@TempDir Path folder) {
    Path file = folder.resolve("missing");
    ConnectionSource source =
        new ConnectionSource(
            config("jdbc:postgresql://db/binnacle", Optional.of(file)), TextFile::read);
    assertThatThrownBy(source::check)
        .hasMessage(
            "storage.postgres.password-file: "
                + file
                + ": cannot be read: there is no such file or directory");
  }

  @Test
  void aPasswordFileMayBeSavedByPowerShell(@TempDir Path folder) throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("password"), "\uFEFFsecret\r\n", StandardCharsets.UTF_16LE);
    assertThat(
            new ConnectionSource(config("jdbc:postgresql://db/b", Optional.empty()), TextFile::read)
                .password(file))
        .isEqualTo("secret");
  }

  private static ConnectionSource withKey(Path file, String label, String algorithm)
      throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
    // An RSA key of the default size takes seconds to generate.
    generator.initialize(algorithm.equals("RSA") ? 1024 : 384);
    byte[] key = generator.generateKeyPair().getPrivate().getEncoded();
    Files.writeString(
        file,
        "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
            .formatted(label, Base64.getMimeEncoder().encodeToString(key)));
    return new ConnectionSource(
        config("jdbc:postgresql://db/b?sslkey=" + file, Optional.empty()), TextFile::read);
  }

  @ParameterizedTest
  @ValueSource(strings = {"RSA", "EC"})
  void theTypeOfAClientKeyIsDetected(String algorithm, @TempDir Path folder) throws Exception {
    ConnectionSource source = withKey(folder.resolve("tls.key"), "PRIVATE KEY", algorithm);
    source.check();
    assertThat(source.getPemKeyAlgorithm()).isEqualTo(algorithm);
  }

  @ParameterizedTest
  @CsvSource({
    "tls.key, RSA PRIVATE KEY, openssl pkcs8 -topk8",
    "tls.key, EC PRIVATE KEY, openssl pkcs8 -topk8",
    "tls.key, ENCRYPTED PRIVATE KEY, openssl pkcs8 -topk8",
    "key, PRIVATE KEY, must end in .key or .pem"
  })
  void aClientKeyThatTheDriverCannotReadIsExplained(
      String name, String label, String advice, @TempDir Path folder) throws Exception {
    assertThatThrownBy(withKey(folder.resolve(name), label, "EC")::check)
        .hasMessageContaining(advice);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          127.0.0.1/b              | false
          localhost,[::1]/b        | false
          db/b?sslmode=verify-full | false
          db/b?ssl=true            | false
          db/b                     | false
          db/b?sslmode=require     | true
          localhost,db/b           | false
          127.example.com/b        | false
          """)
  void onlyAnExplicitModeLeavesARemoteDatabaseUnverified(String address, boolean isUnverified) {
    PostgresPlugin.Config config = config("jdbc:postgresql://" + address, Optional.empty());
    assertThat(new ConnectionSource(config, TextFile::read).isUnverified()).isEqualTo(isUnverified);
  }

  @ParameterizedTest
  @CsvSource({
    "localhost/b, , LibPQFactory",
    "db/b, verify-full, DefaultJavaSSLFactory",
    "'localhost,127.example.com/b', verify-full, DefaultJavaSSLFactory",
    "db/b?sslrootcert=ca.crt, verify-full, LibPQFactory",
    "db/b?sslmode=verify-ca, verify-ca, LibPQFactory"
  })
  void withoutACaOfItsOwnADatabaseIsVerifiedWithThoseOfJava(
      String address, String mode, String factory) {
    ConnectionSource source =
        new ConnectionSource(
            config("jdbc:postgresql://" + address, Optional.empty()), TextFile::read);
    assertThat(source.getSslMode()).isEqualTo(mode);
    assertThat(source.getSslfactory()).endsWith(factory);
  }

  @Test
  @ResourceLock(Resources.SYSTEM_PROPERTIES)
  void theDefaultClientCertificateIsStillSent(@TempDir Path home) throws Exception {
    Files.createFile(Files.createDirectory(home.resolve(".postgresql")).resolve("postgresql.crt"));
    String before = System.setProperty("user.home", home.toString());
    try {
      var source =
          new ConnectionSource(config("jdbc:postgresql://db/b", Optional.empty()), TextFile::read);
      var noCa =
          new SQLException(
              "Could not open SSL root certificate file", "08006", new FileNotFoundException());

      assertThat(source.getSslfactory()).endsWith("LibPQFactory");
      assertThat(source.adviceFor(noCa)).contains("sslrootcert=FILE");
    } finally {
      System.setProperty("user.home", before);
    }
  }
}
