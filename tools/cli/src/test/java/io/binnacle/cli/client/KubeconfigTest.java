package io.binnacle.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.binnacle.files.kubeconfig.KubeconfigFiles;
import io.binnacle.httpserver.HttpServer;
import io.binnacle.httpserver.HttpSettings;
import io.binnacle.httpserver.HttpTimeouts;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.spi.SpiException;
import io.binnacle.testing.ProcessResult;
import io.binnacle.tls.Pki;
import io.binnacle.tls.ServingCertificates;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Kubeconfigs as people have them, against a server that tells who asked.
@Timeout(60)
class KubeconfigTest {
  private static final String CA = "certificate-authority: pki/ca.crt";
  private static final String NOBODY = "nobody null null null";

  @TempDir private static Path directory;
  private static HttpServer server;
  private static ServerSocket proxy;

  @BeforeAll
  static void serve() throws Exception {
    Path keys = directory.resolve("pki");
    Pki pki = Pki.open(keys, List.of(), Clock.systemUTC());
    server =
        HttpServer.start(
            new HttpSettings(
                "127.0.0.1",
                0,
                ServingCertificates.of(pki.readServing()),
                () -> List.of(pki.clientCa()),
                HttpSettings.LARGEST_BODY,
                HttpTimeouts.defaults()),
            KubeconfigTest::answer);
    Files.writeString(directory.resolve("token"), "from-a-file\n");
    plugin("plugin", "\"token\":\"%s\"", "$TOKEN");
    plugin(
        "certificates",
        "\"clientCertificateData\":\"%s\",\"clientKeyData\":\"%s\"",
        oneLine("admin.crt"),
        oneLine("admin.key"));
    plugin("nothing", "\"expirationTimestamp\":null");
    script("failing", "exit 1");
    proxy = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    Thread.ofVirtual().start(KubeconfigTest::forward);
  }

  @AfterAll
  static void stop() throws IOException {
    proxy.close();
    server.close();
  }

  private static String oneLine(String file) throws IOException {
    return Files.readString(directory.resolve("pki").resolve(file)).replace("\n", "\\\\n");
  }

  private static void plugin(String name, String status, String... values) throws IOException {
    String answer =
        "{\"kind\":\"ExecCredential\",\"apiVersion\":\"client.authentication.k8s.io/v1\","
            + "\"status\":{"
            + status
            + "}}";
    script(
        name,
        "case $KUBERNETES_EXEC_INFO in *'\"interactive\":false'*) ;; *) exit 3;; esac\n"
            + "printf '%s' \""
            + answer.replace("%s", "@").replace("\"", "\\\"").transform(text -> fill(text, values))
            + "\"");
  }

  private static void script(String name, String commands) throws IOException {
    Path file = Files.writeString(directory.resolve(name), "#!/bin/sh\n" + commands + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  private static String fill(String text, String... values) {
    String filled = text;
    for (String value : values) {
      filled = filled.replaceFirst("@", Matcher.quoteReplacement(value));
    }
    return filled;
  }

  private static Response answer(RawRequest request) {
    String who =
        request.clientCertificates().isEmpty()
            ? "nobody"
            : request.clientCertificates().getFirst().getSubjectX500Principal().getName();
    String told =
        Stream.of("Authorization", "Impersonate-User", "Impersonate-Group")
            .map(name -> request.headers().first(name).orElse("null"))
            .reduce(who, (all, next) -> all + " " + next);
    return new Response.Content(200, "text/plain", told.getBytes(UTF_8));
  }

  /// An HTTP proxy that knows CONNECT alone.
  private static void forward() {
    while (!proxy.isClosed()) {
      try {
        Socket client = proxy.accept();
        StringBuilder head = new StringBuilder();
        while (!head.toString().endsWith("\r\n\r\n")) {
          head.append((char) client.getInputStream().read());
        }
        // Whatever was asked for: this is how the test knows that it went this way.
        Socket target = new Socket(InetAddress.getLoopbackAddress(), server.address().getPort());
        client.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(UTF_8));
        pump(client, target);
        pump(target, client);
      } catch (IOException over) {
        return;
      }
    }
  }

  private static void pump(Socket from, Socket to) {
    Thread.ofVirtual()
        .start(
            () -> {
              try (from;
                  to) {
                from.getInputStream().transferTo(to.getOutputStream());
              } catch (IOException over) {
                assertThat(over).isNotNull();
              }
            });
  }

  /// @param cluster fields, beside the server's URL unless they name one
  /// @param says what the server tells, or the beginning of the failure
  record Row(String name, List<String> cluster, List<String> user, String says) {
    @Override
    public String toString() {
      return name;
    }
  }

  private static Row cluster(String name, String says, String... cluster) {
    return new Row(name, List.of(cluster), List.of(), says);
  }

  private static Row user(String name, String says, String... user) {
    return new Row(name, List.of(CA), List.of(user), says);
  }

  private static String[] exec(String command, String... more) {
    return Stream.concat(
            Stream.of(
                "exec:",
                "  apiVersion: client.authentication.k8s.io/v1",
                "  interactiveMode: Never",
                "  command: " + command),
            Stream.of(more))
        .toArray(String[]::new);
  }

  private static String base64(String file) throws IOException {
    return Base64.getEncoder()
        .encodeToString(Files.readAllBytes(directory.resolve("pki").resolve(file)));
  }

  static List<Row> rows() throws IOException {
    String admin = "CN=kubernetes-admin,O=system:masters null null null";
    return List.of(
        cluster("an authority in a file", NOBODY, CA),
        cluster(
            "an authority in place, before a file",
            NOBODY,
            "certificate-authority: none",
            "certificate-authority-data: " + base64("ca.crt")),
        cluster(
            "an authority that is not there",
            "certificate-authority: ",
            "certificate-authority: none"),
        cluster("no verification", NOBODY, "insecure-skip-tls-verify: true"),
        cluster(
            "no verification, though an authority",
            "certificate-authority is not allowed together with insecure-skip-tls-verify",
            CA,
            "insecure-skip-tls-verify: true"),
        cluster(
            "a flag in quotes",
            "insecure-skip-tls-verify must be true or false",
            "insecure-skip-tls-verify: 'true'"),
        cluster("another name", NOBODY, CA, "tls-server-name: kubernetes.default.svc"),
        cluster(
            "another name, of somebody else",
            "cannot connect to",
            CA,
            "tls-server-name: example.org"),
        cluster(
            "a proxy",
            NOBODY,
            CA,
            "server: https://kubernetes.default.svc:1",
            "proxy-url: http://127.0.0.1:" + proxy.getLocalPort()),
        cluster(
            "a proxy of another sort",
            "invalid proxy-url: the proxy scheme \"ftp\" is not supported",
            CA,
            "proxy-url: ftp://127.0.0.1:1"),
        cluster("no server", "the server's URL \"\" does not start with https://", "server: ''"),
        user(
            "a certificate in files",
            admin,
            "client-certificate: pki/admin.crt",
            "client-key: pki/admin.key"),
        user(
            "a certificate in place",
            admin,
            "client-certificate-data: " + base64("admin.crt"),
            "client-key-data: " + base64("admin.key")),
        user(
            "a certificate without its key",
            "client-certificate is set without client-key",
            "client-certificate: pki/admin.crt"),
        user("a token", "nobody Bearer abc null null", "token: abc"),
        user("a token that is a number", "token is not a string; put it in quotes", "token: 123"),
        user("a token in a file", "nobody Bearer from-a-file null null", "tokenFile: token"),
        user("a token's file that is not there", "tokenFile: ", "tokenFile: none"),
        user("a password", "nobody Basic dTpw null null", "username: u", "password: p"),
        user(
            "a password and a token",
            "it has both a token and a username",
            "username: u",
            "token: abc"),
        user(
            "somebody to act as",
            "nobody Bearer abc jane developers",
            "token: abc",
            "as: jane",
            "as-groups: [developers]"),
        user(
            "groups to act as alone",
            "as-uid, as-groups or as-user-extra is set without the field \"as\"",
            "as-groups: [developers]"),
        user(
            "a plugin's token",
            "nobody Bearer t1 null null",
            exec("./plugin", "  env: [{name: TOKEN, value: t1}]")),
        user("a plugin's certificate", admin, exec("./certificates")),
        user(
            "a plugin that gives nothing",
            "the plugin returned neither a token nor a certificate",
            exec("./nothing")),
        user("a plugin that is not there", "./none cannot be run", exec("./none")),
        user("a plugin that fails", "./failing failed with exit status 1", exec("./failing")),
        user(
            "a plugin of an old version",
            "apiVersion \"client.authentication.k8s.io/v1alpha1\" is not supported",
            "exec: {apiVersion: client.authentication.k8s.io/v1alpha1, command: ./plugin}"),
        user(
            "a provider in client-go",
            "auth-provider is not supported",
            "auth-provider: {name: gcp}"));
  }

  private static String written(List<String> cluster, List<String> user) {
    String url =
        cluster.stream().anyMatch(field -> field.startsWith("server:"))
            ? ""
            : "\n    server: https://127.0.0.1:" + server.address().getPort();
    return "apiVersion: v1\nkind: Config\ncurrent-context: x\n"
        + "contexts:\n- name: x\n  context: {cluster: c, user: u}\n"
        + "clusters:\n- name: c\n  cluster:"
        + url
        + indented(cluster)
        + "\nusers:\n- name: u\n  user:"
        + (user.isEmpty() ? " {}" : indented(user))
        + "\n";
  }

  private static String indented(List<String> fields) {
    return fields.stream().map(field -> "\n    " + field).reduce("", String::concat);
  }

  private static String asked(Path... kubeconfigs) {
    try (ApiClient client =
        kubeconfigs.length == 1
            ? ApiClient.of(kubeconfigs[0])
            : ApiClient.of(KubeconfigFiles.readMerged(Arrays.asList(kubeconfigs)))) {
      return client.get("/").text();
    } catch (SpiException e) {
      return String.valueOf(e.getMessage());
    }
  }

  @ParameterizedTest
  @MethodSource
  void rows(Row row) throws IOException {
    Path file = directory.resolve("kubeconfig");
    Files.writeString(file, written(row.cluster(), row.user()));
    assertThat(asked(file)).contains(row.says());
  }

  /// Prints the response to a request with the kubeconfig in the argument.
  static final class Client {
    private Client() {}

    static void main(String[] arguments) {
      IO.println(asked(Path.of(arguments[0])));
    }
  }

  /// In another JVM, because each reads its trust store only once.
  @Test
  void withoutACaTheTrustStoreOfJavaApplies() throws Exception {
    KeyStore trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    try (InputStream ca = Files.newInputStream(directory.resolve("pki/ca.crt"))) {
      trusted.setCertificateEntry(
          "test", CertificateFactory.getInstance("X.509").generateCertificate(ca));
    }
    Path store = directory.resolve("trusted.p12");
    try (OutputStream to = Files.newOutputStream(store)) {
      trusted.store(to, "changeit".toCharArray());
    }
    Path file = Files.writeString(directory.resolve("kubeconfig"), written(List.of(), List.of()));
    List<String> command =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-Djavax.net.ssl.trustStore=" + store,
            "-Djavax.net.ssl.trustStorePassword=changeit",
            "--class-path=" + System.getProperty("java.class.path"),
            Client.class.getName(),
            file.toString());

    ProcessResult run = ProcessResult.of(command, directory, Map.of(), "", Duration.ofMinutes(1));

    assertThat(run.out()).as(run.err()).contains(NOBODY);
  }

  /// Of entries with the same name the first counts, and what is not there is passed over.
  @Test
  void severalFilesAreOne() throws IOException {
    Path folder = Files.createDirectories(directory.resolve("more"));
    Path first = folder.resolve("first");
    Path second = directory.resolve("second");
    Files.writeString(first, "users: [{name: u, user: {token: first}}]\n");
    Files.writeString(second, written(List.of(CA), List.of("token: second", "as: jane")));
    assertThat(asked(directory.resolve("none"), first, second))
        .isEqualTo("nobody Bearer first null null");
    assertThat(asked(second, first)).isEqualTo("nobody Bearer second jane null");
    Path none = directory.resolve("none");
    assertThat(
            catchThrowableOfType(
                SpiException.class, () -> KubeconfigFiles.readMerged(List.of(none, none))))
        .hasMessage(none + ", " + none + ": kubeconfig not found");
  }

  @Test
  void reportsAMissingCurrentContext() throws IOException {
    Path file = directory.resolve("kubeconfig");
    Files.writeString(file, "apiVersion: v1\ncurrent-context: ''\n");
    assertThat(asked(file)).isEqualTo(file + ": no current-context is set");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void aFileThatWasSavedOnWindows(String charset) throws IOException {
    Path file = directory.resolve("windows");
    String text = "\ufeff" + written(List.of(CA), List.of("token: abc")).replace("\n", "\r\n");
    Files.write(file, text.getBytes(Charset.forName(charset)));
    assertThat(asked(file)).isEqualTo("nobody Bearer abc null null");
    Files.write(file, "current-context: \u00e9".getBytes(StandardCharsets.ISO_8859_1));
    assertThat(asked(file)).startsWith(file + ": yaml: ");
  }
}
