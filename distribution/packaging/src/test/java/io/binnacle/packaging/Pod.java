package io.binnacle.packaging;

import static io.binnacle.packaging.Json.objects;
import static io.binnacle.packaging.Json.text;
import static io.binnacle.packaging.Json.texts;

import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.ProcessResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// A Pod with an init container and a container, which run by their specification. They share one
/// [Sandbox], as they mount the same volumes.
final class Pod {
  private static final Pattern REFERENCE = Pattern.compile("\\$\\((\\w+)\\)");

  private final ObjectValue object;
  private final Image image;
  private final Sandbox sandbox;
  private final String address;
  private final Path logs;
  private ServerProcess process;

  /// Starts the init container.
  Pod(ObjectValue object, Image image, Sandbox sandbox, String address, Path logs)
      throws IOException {
    this.object = object;
    this.image = image;
    this.sandbox = sandbox;
    this.address = address;
    this.logs = logs;
    this.process = start(objects(object, "spec", "initContainers").getFirst());
  }

  String address() {
    return address;
  }

  /// The process of the container that runs now.
  ServerProcess process() {
    return process;
  }

  /// Waits for the end of the init container, and starts the container.
  void startContainer() throws Exception {
    process.awaitSuccess();
    process = start(container());
  }

  /// Does what `kubectl exec -i` does.
  ProcessResult exec(String input, String... command) throws Exception {
    return Programs.run(commandLine(container(), List.of(command)), input);
  }

  /// Does what `kubectl exec -i -c INIT-CONTAINER` does.
  ProcessResult execInInitContainer(String input, String... command) throws Exception {
    ObjectValue container = objects(object, "spec", "initContainers").getFirst();
    return Programs.run(commandLine(container, List.of(command)), input);
  }

  /// @param name such as `readinessProbe`
  boolean passes(String name) throws Exception {
    ObjectValue request = container().object(name, "httpGet").orElseThrow();
    long port =
        objects(container(), "ports").stream()
            .filter(named -> text(named, "name").equals(text(request, "port")))
            .flatMap(named -> named.integer("containerPort").stream())
            .findFirst()
            .orElseThrow();
    String url =
        "%s://%s:%d%s".formatted(text(request, "scheme"), address, port, text(request, "path"));
    // The kubelet has no credentials either, and verifies no certificate.
    List<String> curl = sandbox.inNetwork("curl", "--noproxy", "*", "-k", "-f", "-m", "5", url);
    return Programs.run(curl, "").status() == 0;
  }

  void awaitReady() throws Exception {
    process.awaitReady();
    Programs.eventually("readiness of " + address, () -> passes("readinessProbe"));
  }

  void delete() throws Exception {
    process.stop();
    sandbox.close();
  }

  private ObjectValue container() {
    return objects(object, "spec", "containers").getFirst();
  }

  private ServerProcess start(ObjectValue container) throws IOException {
    return new ServerProcess(commandLine(container, texts(container, "command")), logs);
  }

  private List<String> commandLine(ObjectValue container, List<String> command) {
    Map<String, String> environment = image.environment();
    for (ObjectValue variable : objects(container, "env")) {
      String value =
          variable
              .text("valueFrom", "fieldRef", "fieldPath")
              .map(path -> text(object, path.split("\\.", -1)))
              .orElseGet(
                  () ->
                      REFERENCE
                          .matcher(text(variable, "value"))
                          .replaceAll(name -> environment.getOrDefault(name.group(1), "$0")));
      environment.put(text(variable, "name"), value);
    }
    ObjectValue security = object.object("spec", "securityContext").orElseThrow();
    String user =
        security.integer("runAsUser").orElseThrow()
            + ":"
            + security.integer("runAsGroup").orElseThrow();
    return sandbox.inside(user, environment, command);
  }
}
