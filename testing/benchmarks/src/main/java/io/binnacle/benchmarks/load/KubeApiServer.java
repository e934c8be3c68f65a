package io.binnacle.benchmarks.load;

import io.binnacle.benchmarks.ProcessMemory;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/// Runs kube-apiserver with its etcd in one child process, by the program
/// `testing/compatibility/go/controlplane/apiserver`.
final class KubeApiServer implements AutoCloseable {
  private static final long STOP_SECONDS = 15;

  private final Process process;
  private final String kubeconfig;

  private KubeApiServer(Process process, String kubeconfig) {
    this.process = process;
    this.kubeconfig = kubeconfig;
  }

  /// Starts the program and waits until kube-apiserver is ready. Its log goes to this process's
  /// error stream.
  static KubeApiServer start(Path program) throws IOException {
    // The program stops kube-apiserver when this command ends, at the latest with this process.
    String command =
        "echo \"$KUBECONFIG\"; exec tail --pid=%d -f /dev/null"
            .formatted(ProcessHandle.current().pid());
    Process process =
        new ProcessBuilder(program.toString(), "sh", "-c", command)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String file = process.inputReader(StandardCharsets.UTF_8).readLine();
    if (file == null) {
      throw new IOException(program + " ended before kube-apiserver was ready");
    }
    return new KubeApiServer(process, Files.readString(Path.of(file)));
  }

  /// Returns what makes clients, each with a connection of its own.
  Supplier<ApiClient> connector(ExecutorService threads)
      throws IOException, GeneralSecurityException {
    SSLContext tls = tls();
    String address = value("server");
    Optional<String> token = Optional.of(value("token"));
    return () -> new ApiClient(tls, address, threads, token);
  }

  /// The processor time used since the start by kube-apiserver and etcd, in milliseconds.
  double cpuMillis() {
    return ProcessorTime.millis(process);
  }

  /// The memory that kube-apiserver and etcd have in use, in MiB.
  double residentMebibytes() throws IOException {
    return ProcessMemory.residentMebibytes(process);
  }

  private SSLContext tls() throws IOException, GeneralSecurityException {
    byte[] pem = Files.readAllBytes(Path.of(value("certificate-authority")));
    KeyStore trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    for (Certificate certificate :
        CertificateFactory.getInstance("X.509")
            .generateCertificates(new ByteArrayInputStream(pem))) {
      trusted.setCertificateEntry("authority-" + trusted.size(), certificate);
    }
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(trusted);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }

  private String value(String name) throws IOException {
    Matcher line = Pattern.compile("\\b" + name + ": (\\S+)").matcher(kubeconfig);
    if (!line.find()) {
      throw new IOException("the kubeconfig has no " + name);
    }
    return line.group(1);
  }

  @Override
  public void close() {
    // Ends the program's command, after which it removes its files.
    process.children().forEach(ProcessHandle::destroy);
    try {
      if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly().waitFor();
      }
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }
}
