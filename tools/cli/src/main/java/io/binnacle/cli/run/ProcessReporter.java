package io.binnacle.cli.run;

import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ApiResponse;
import io.binnacle.cli.client.ClientException;
import io.binnacle.controllers.hollownode.reference.ContainerInputs;
import io.binnacle.controllers.hollownode.reference.Reference;
import io.binnacle.embedded.AnalysisReport;
import io.binnacle.json.Json;
import io.binnacle.kinds.localprocess.LocalPort;
import io.binnacle.kinds.localprocess.LocalProcess;
import io.binnacle.kinds.localprocess.ProcessSpec;
import io.binnacle.server.localprocess.ProcessReport;
import io.binnacle.server.localprocess.ProcessReport.Reply;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.PodIP;
import java.util.List;
import java.util.Optional;

/// Sends the state of the program to the server. Closing it reports the program's exit.
/// Thread-safe.
final class ProcessReporter implements AutoCloseable {
  private final ApiClient client;
  private final String id;
  private final ProgramOutput output;
  private ProcessSpec spec;
  private boolean ready;
  private List<String> configMaps = List.of();
  private List<String> secrets = List.of();
  private Optional<String> analyzedUser = Optional.empty();
  private Optional<AnalysisReport> analysis = Optional.empty();
  private boolean isRegistered;
  private boolean isClosed;

  /// Stays if the program never starts.
  private int exitCode = 1;

  ProcessReporter(ApiClient client, String id, ProcessSpec spec, ProgramOutput output) {
    this.client = client;
    this.id = id;
    this.spec = spec;
    this.output = output;
  }

  synchronized LocalProcess process() {
    return new LocalProcess(id, spec, ready, isClosed ? Optional.of(exitCode) : Optional.empty());
  }

  synchronized void setSpec(ProcessSpec changed) {
    spec = changed;
  }

  synchronized void setReady(boolean isReady) {
    ready = isReady;
  }

  synchronized void setExitCode(int code) {
    exitCode = code;
  }

  /// Returns when the server analyzes the requests of a user.
  synchronized void startAnalysis(String user) throws ClientException {
    analyzedUser = Optional.of(user);
    send();
  }

  /// Empty until the server has responded to [#close].
  synchronized Optional<AnalysisReport> analysis() {
    return analysis;
  }

  /// Sends a report, and repeats it until the reply has all objects that its pod's container uses.
  ///
  /// @return empty while another process replaces the container
  synchronized Optional<Reply> send() throws ClientException {
    while (true) {
      ApiResponse response = post();
      if (response.status() == 409) {
        return Optional.empty();
      }
      if (response.status() == 404) {
        throw new ClientException(
            client.server()
                + " cannot run local processes; select a cluster of Binnacle 0.5 or later with --context");
      }
      Reply reply = response.as(Reply.class);
      isRegistered = true;
      Optional<ContainerInputs> container = containerIn(reply);
      if (container.isEmpty() || !requestObjectsOf(container.get())) {
        return Optional.of(reply);
      }
    }
  }

  /// Returns the replaced container. Its pod has an address at which the program can listen.
  synchronized Optional<ContainerInputs> containerIn(Reply reply) {
    return reply
        .pod()
        .map(Pod::of)
        .map(
            pod ->
                pod.withStatus(
                    pod.status()
                        .withPodIP(LocalPort.HOST)
                        .withPodIPs(List.of(new PodIP().withIp(LocalPort.HOST)))))
        .flatMap(
            pod -> spec.containerIn(pod).map(container -> new ContainerInputs(pod, container)));
  }

  /// Returns whether they differ from those requested so far.
  private boolean requestObjectsOf(ContainerInputs container) {
    List<List<String>> before = List.of(configMaps, secrets);
    configMaps = container.references(Reference.Kind.CONFIG_MAP);
    secrets = container.references(Reference.Kind.SECRET);
    return !before.equals(List.of(configMaps, secrets));
  }

  private ApiResponse post() throws ClientException {
    ProcessReport report =
        new ProcessReport(process(), output.takeLines(), configMaps, secrets, analyzedUser);
    return client.send("POST", ProcessReport.PATH, "application/json", Json.text(report));
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    try {
      if (isRegistered) {
        analysis = post().as(Reply.class).analysis();
      }
    } catch (ClientException unreachable) {
      // The server has stopped, or will let the lease run out.
    }
  }
}
