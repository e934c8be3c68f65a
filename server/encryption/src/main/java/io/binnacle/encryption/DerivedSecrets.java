package io.binnacle.encryption;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import javax.crypto.KDF;
import javax.crypto.spec.HKDFParameterSpec;

/// Derives secrets from the key of the cluster's CA, which all servers have. So the servers of an
/// existing cluster get the same secret, each by itself.
public final class DerivedSecrets {
  private static final int KEY_BYTES = 32;

  private DerivedSecrets() {}

  /// @param directory `DATA/pki`
  /// @param purpose differs for each secret, and never changes
  public static byte[] ofCaKey(Path directory, String purpose) throws IOException {
    return of(Files.readString(directory.resolve("ca.key"), StandardCharsets.US_ASCII), purpose);
  }

  static byte[] of(String secret, String purpose) {
    try {
      byte[] input = secret.replaceAll("\\s", "").getBytes(StandardCharsets.US_ASCII);
      return KDF.getInstance("HKDF-SHA256")
          .deriveData(
              HKDFParameterSpec.ofExtract()
                  .addIKM(input)
                  .thenExpand(purpose.getBytes(StandardCharsets.US_ASCII), KEY_BYTES));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has HKDF-SHA256", e);
    }
  }
}
