package io.binnacle.benchmarks.sweep;

import io.binnacle.benchmarks.load.AdminTlsContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/// The keys and configuration files that both control planes get, so that they do the same work.
/// Certificates have P-256 keys, and tokens are signed with RSA. Needs `openssl`.
final class Credentials {
  static final String ADMIN_TOKEN = "sweep-admin";

  /// The token of `user`, who has no permissions.
  static final String USER_TOKEN = "sweep-user";

  /// Only requests for this user are audited.
  static final String AUDITED_TOKEN = "sweep-audited";

  private static final char[] PASSWORD = "sweep".toCharArray();
  private static final String NEW_CERTIFICATE =
      "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 365 ";

  private final Path directory;

  private Credentials(Path directory) {
    this.directory = directory;
  }

  static Credentials create(Path directory) throws IOException, InterruptedException {
    Credentials files = new Credentials(directory);
    files.openssl(NEW_CERTIFICATE + "-subj /CN=ca -keyout ca.key -out ca.crt");
    files.openssl(
        NEW_CERTIFICATE
            + "-subj /CN=server -addext subjectAltName=IP:127.0.0.1 -keyout apiserver.key -out apiserver.crt");
    files.openssl(
        NEW_CERTIFICATE
            + "-subj /CN=admin/O=system:masters -CA ca.crt -CAkey ca.key -addext basicConstraints=CA:FALSE -addext extendedKeyUsage=clientAuth -keyout client.key -out client.crt");
    files.openssl("req -new -key client.key -subj /CN=requested -out client.csr");
    for (String name : List.of("apiserver", "client")) {
      files.openssl(
          "pkcs12 -export -passout pass:sweep -in NAME.crt -inkey NAME.key -out NAME.p12"
              .replace("NAME", name));
    }
    Files.writeString(
        files.file("tokens.csv"),
        "%s,sweep,1,system:masters\n%s,user,2\n%s,audited,3,system:masters\n"
            .formatted(ADMIN_TOKEN, USER_TOKEN, AUDITED_TOKEN));
    Files.writeString(
        files.file("audit.yaml"),
        "apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: RequestResponse, users: [audited]}]");
    byte[] key = new byte[32];
    new SecureRandom().nextBytes(key);
    Files.writeString(
        files.file("encryption.yaml"),
        """
        apiVersion: apiserver.config.k8s.io/v1
        kind: EncryptionConfiguration
        resources: [{resources: [secrets], providers: [{aesgcm: {keys: [{name: a, secret: %s}]}}]}]
        """
            .formatted(Base64.getEncoder().encodeToString(key)));
    return files;
  }

  private void openssl(String arguments) throws IOException, InterruptedException {
    Process openssl =
        new ProcessBuilder(("openssl " + arguments).split(" ", -1))
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(openssl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (openssl.waitFor() != 0) {
      throw new IOException("openssl " + arguments + ": " + output);
    }
  }

  Path file(String name) {
    return directory.resolve(name);
  }

  String base64(String name) throws IOException {
    return Base64.getEncoder().encodeToString(Files.readAllBytes(file(name)));
  }

  /// Returns the flags that kube-apiserver and Binnacle share.
  List<String> flags(String owner, String issuer) {
    return List.of(
        "--client-ca-file=" + file("ca.crt"),
        "--encryption-provider-config=" + file("encryption.yaml"),
        "--audit-policy-file=" + file("audit.yaml"),
        "--audit-log-path=" + file(owner + "-audit.log"),
        "--kubelet-certificate-authority=" + file("apiserver.crt"),
        "--oidc-issuer-url=" + issuer,
        "--oidc-client-id=sweep",
        "--oidc-groups-claim=groups",
        "--oidc-ca-file=" + file("apiserver.crt"));
  }

  /// Returns a new context that trusts the servers, and has no sessions.
  SSLContext anonymous() throws IOException, GeneralSecurityException {
    return AdminTlsContext.trusting(Files.readAllBytes(file("apiserver.crt")));
  }

  /// @param name `client` or `apiserver`
  SSLContext withCertificate(String name) throws IOException, GeneralSecurityException {
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(KeyStore.getInstance(file(name + ".p12").toFile(), PASSWORD), PASSWORD);
    return AdminTlsContext.trusting(
        Files.readAllBytes(file("apiserver.crt")), keys.getKeyManagers());
  }
}
