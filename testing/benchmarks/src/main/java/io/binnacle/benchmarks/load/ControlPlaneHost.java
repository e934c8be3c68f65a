package io.binnacle.benchmarks.load;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Runs `binnacle with-cluster` as a child process, and calls its control API.
final class ControlPlaneHost implements AutoCloseable {
  private static final String HOLDER =
      "echo \"$BINNACLE_CONTROL_URL\"; echo \"$BINNACLE_CONTROL_TOKEN\"; exec cat";
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final Process process;
  private final String url;
  private final String token;
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /// A control plane of the host.
  record Hosted(String id, String server, String kubeconfig) {
    ApiClient connect(ExecutorService threads) throws IOException, GeneralSecurityException {
      return new ApiClient(AdminTlsContext.ofText(kubeconfig), server, threads);
    }
  }

  private ControlPlaneHost(Process process, String url, String token) {
    this.process = process;
    this.url = url;
    this.token = token;
  }

  /// Starts the host without the process that would create an AOT cache during the measurement.
  static ControlPlaneHost start(Path jar, List<String> jvmFlags) throws IOException {
    List<String> command = new ArrayList<>(ServerProcess.java(jar, jvmFlags));
    command.addAll(List.of("with-cluster", "--", "sh", "-c", HOLDER));
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().putAll(ServerProcess.WITHOUT_USER_CACHE);
    Process process = builder.start();
    BufferedReader out = process.inputReader(StandardCharsets.UTF_8);
    String url = out.readLine();
    String token = out.readLine();
    if (url == null || token == null) {
      throw new IOException("the host exited during startup");
    }
    return new ControlPlaneHost(process, url + "/v1/control-planes", token);
  }

  Process process() {
    return process;
  }

  Hosted create() throws IOException, InterruptedException {
    return hosted(post(""));
  }

  Hosted fork(Hosted parent) throws IOException, InterruptedException {
    return hosted(post("/" + parent.id() + "/forks"));
  }

  void load(Hosted plane, Path manifests) throws IOException, InterruptedException {
    String path = "/" + plane.id() + "/manifests";
    send("POST", path, "application/yaml", BodyPublishers.ofFile(manifests));
  }

  void awaitQuiescence(Hosted plane) throws IOException, InterruptedException {
    if (!post("/" + plane.id() + "/quiescence").contains("true")) {
      throw new IOException("the control plane " + plane.id() + " stays busy");
    }
  }

  void delete(Hosted plane) throws IOException, InterruptedException {
    send("DELETE", "/" + plane.id(), "application/json", BodyPublishers.noBody());
  }

  private String post(String path) throws IOException, InterruptedException {
    return send("POST", path, "application/json", BodyPublishers.noBody());
  }

  private String send(String method, String path, String contentType, BodyPublisher body)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url + path))
            .header("Authorization", "Bearer " + token)
            .header("Content-Type", contentType)
            .timeout(TIMEOUT)
            .method(method, body)
            .build();
    HttpResponse<String> response = http.send(request, BodyHandlers.ofString());
    if (response.statusCode() >= 300) {
      throw new IOException(
          method + " " + request.uri() + ": " + response.statusCode() + " " + response.body());
    }
    return response.body();
  }

  private static Hosted hosted(String json) throws IOException {
    return new Hosted(
        text(json, "id"), text(json, "server"), text(json, "kubeconfig").replace("\\n", "\n"));
  }

  private static String text(String json, String field) throws IOException {
    Matcher value = Pattern.compile("\"" + field + "\": *\"(.*?)(?<!\\\\)\"").matcher(json);
    if (!value.find()) {
      throw new IOException("the response has no " + field);
    }
    return value.group(1);
  }

  /// Ends the host's command, and with it the host.
  @Override
  public void close() throws IOException {
    http.shutdownNow();
    process.getOutputStream().close();
    process.onExit().join();
  }
}
