package io.binnacle.validate;

import io.binnacle.controllers.ControllersPlugin;
import io.binnacle.kernel.admission.AdmissionWarnings;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.manifests.ManifestClient;
import io.binnacle.manifests.ManifestLoader;
import io.binnacle.manifests.ManifestObject;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.ResourceObject;
import io.binnacle.views.ResourceType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/// Sends dry runs under the accounts of Kubernetes' controllers, which policies can tell apart.
/// Confined to one thread.
final class ControllerRequests {
  private static final Value ANY_UID = Value.of(new UUID(0, 0).toString());

  private final Supplier<ManifestLoader.Target> server;
  private final Optional<PlaceholderObjects> placeholders;
  private final ProblemCollector report;
  private final Map<String, ManifestClient> clients = new HashMap<>();

  /// @param placeholders empty if the server has all objects of its cluster
  ControllerRequests(
      Supplier<ManifestLoader.Target> server,
      Optional<PlaceholderObjects> placeholders,
      ProblemCollector report) {
    this.server = server;
    this.placeholders = placeholders;
    this.report = report;
  }

  /// Returns the object as the server would store it; empty after it has reported a rejection.
  <T extends ResourceObject<T>> Optional<T> create(String controller, Subject subject, T object) {
    ManifestClient client = clients.computeIfAbsent(controller, this::clientOf);
    ResourceType<T> type = object.resourceType();
    ManifestObject owner = subject.object();
    ManifestObject sent = owner.with(object.withTypeMeta().withNamespace(owner.namespace()).json());
    AdmissionWarnings ofPlugins = new AdmissionWarnings();
    try {
      ObjectValue value =
          placeholders.isPresent() ? placeholders.get().createFor(subject, sent) : sent.value();
      ObjectValue created = ofPlugins.during(() -> client.dryRunCreate(type.resource(), value));
      // If an object with its name exists, it has no UID for the references of its dependents.
      return Optional.of(
          type.view(
              created.at("metadata", "uid").isPresent()
                  ? created
                  : created.withAt(ANY_UID, "metadata", "uid")));
    } catch (ApiFailure e) {
      report.addRejection(subject, e);
      return Optional.empty();
    } finally {
      // The warnings of the kind itself repeat those about the template. So do those of Pod
      // Security about anything but a Pod.
      client.takeWarnings();
      ofPlugins.all().stream()
          .filter(warning -> sent.is("Pod") || !warning.plugin().equals("pod-security"))
          .forEach(warning -> report.addWarning(subject, warning.text()));
    }
  }

  private ManifestClient clientOf(String controller) {
    String user =
        new ControllersPlugin()
            .controllers().stream()
                .filter(factory -> factory.name().equals(controller))
                .findFirst()
                .orElseThrow()
                .user()
                .name();
    return new ManifestClient(
        server.get().objects(),
        request -> server.get().pipeline().apply(impersonating(user, request)),
        "kube-controller-manager");
  }

  private static RawRequest impersonating(String user, RawRequest request) {
    Map<String, List<String>> headers = new HashMap<>(request.headers().byName());
    headers.put("impersonate-user", List.of(user));
    return request.withHeaders(new Headers(headers));
  }
}
