package io.binnacle.controllers.scheduler.extender;

import io.binnacle.files.TextFile;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.webhook.ClientTlsSettings;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;

/// Reads the TLS settings of an extender as kube-scheduler and client-go do.
final class ExtenderTls {
  private ExtenderTls() {}

  /// @param extender an item of `extenders`
  /// @throws SpiException if a file cannot be read, or if the settings contradict each other
  static ClientTlsSettings of(ObjectValue extender) throws SpiException {
    ObjectValue tls = extender.object("tlsConfig").orElse(ObjectValue.empty());
    boolean hasCa = has(tls, "ca");
    if (hasCa && tls.flag("insecure")) {
      throw SpiException.misconfigured(
          "specifying a root certificates file with the insecure flag is not allowed");
    }
    boolean hasCertificate = has(tls, "cert") && has(tls, "key");
    return new ClientTlsSettings(
        hasCa ? pem(tls, "ca") : "",
        hasCertificate ? pem(tls, "cert") : "",
        hasCertificate ? pem(tls, "key") : "",
        setting(tls, "serverName"),
        tls.flag("insecure") || (extender.flag("enableHTTPS") && !hasCa));
  }

  private static String setting(ObjectValue tls, String name) {
    return tls.text(name).orElse("");
  }

  private static boolean has(ObjectValue tls, String prefix) {
    return !setting(tls, prefix + "Data").isEmpty() || !setting(tls, prefix + "File").isEmpty();
  }

  /// Data takes precedence over a file.
  private static String pem(ObjectValue tls, String prefix) throws SpiException {
    String data = setting(tls, prefix + "Data");
    String pem;
    try {
      pem =
          data.isEmpty()
              ? TextFile.read(Path.of(setting(tls, prefix + "File")))
              : new String(
                  Base64.getDecoder().decode(data.replace("\r", "").replace("\n", "")),
                  StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      throw SpiException.misconfigured(
          prefix
              + (data.isEmpty() ? "File is not a path: " : "Data is not base64: ")
              + e.getMessage());
    }
    // An empty CA file must not mean that the CAs of the Java runtime are trusted.
    if (pem.isEmpty()) {
      throw SpiException.misconfigured(prefix + (data.isEmpty() ? "File" : "Data") + " is empty");
    }
    return pem;
  }
}
