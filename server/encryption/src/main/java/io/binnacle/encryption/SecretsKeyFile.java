package io.binnacle.encryption;

import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.files.DurableFile;
import io.binnacle.files.FileErrors;
import io.binnacle.files.ReadAccess;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The `EncryptionConfiguration` that the server itself makes, with one key for Secrets.
///
/// The key is one of the [DerivedSecrets]. Servers that join later receive the file.
public final class SecretsKeyFile {
  /// Its name in `DATA/pki`.
  public static final String NAME = "secrets-encryption.yaml";

  private static final Logger LOG = LoggerFactory.getLogger(SecretsKeyFile.class);
  private static final String PURPOSE = "binnacle secrets";
  private static final int NAME_BYTES = 4;

  private SecretsKeyFile() {}

  /// Makes the file if it does not exist.
  ///
  /// @param directory `DATA/pki`, with the key of the cluster's CA
  /// @throws SpiException naming the file that cannot be read or written
  public static void create(Path directory) throws SpiException {
    Path file = directory.resolve(NAME);
    if (Files.exists(file)) {
      return;
    }
    try {
      DurableFile.write(
          file, ReadAccess.OWNER, content(DerivedSecrets.ofCaKey(directory, PURPOSE)));
    } catch (IOException e) {
      throw SpiException.misconfigured(file + ": cannot be created: " + FileErrors.reason(e));
    }
    LOG.atInfo()
        .addKeyValue("file", file)
        .log("encrypting Secrets with a new key, which backups include");
  }

  /// Checks that a start could load the content of the file.
  ///
  /// @param file its name, for the message
  public static void check(String file, byte[] content) throws SpiException {
    try {
      Value parsed = YamlReader.parseFirstOfFile(content).value();
      EncryptionConfiguration.of(
          parsed instanceof ObjectValue object ? object : ObjectValue.empty(), Optional.empty());
    } catch (MalformedException | SpiException e) {
      throw SpiException.misconfigured(file + ": " + e.getMessage());
    }
  }

  /// The name tells keys of different clusters apart.
  private static String content(byte[] key) {
    byte[] fingerprint =
        Arrays.copyOf(DerivedSecrets.of(HexFormat.of().formatHex(key), PURPOSE), NAME_BYTES);
    return """
    # The key for Secrets in the store and in backups. Without it they cannot be read.
    apiVersion: apiserver.config.k8s.io/v1
    kind: EncryptionConfiguration
    resources:
    - resources: [secrets]
      providers:
      - secretbox:
          keys:
          - name: key-%s
            secret: %s
      - identity: {}
    """
        .formatted(HexFormat.of().formatHex(fingerprint), Base64.getEncoder().encodeToString(key));
  }
}
