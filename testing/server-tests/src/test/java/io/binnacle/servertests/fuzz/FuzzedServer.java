package io.binnacle.servertests.fuzz;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.apis.token.TokenSettings;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kernel.plugin.PluginSections;
import io.binnacle.server.BinnacleServer;
import io.binnacle.server.options.CertificateOptions;
import io.binnacle.server.options.ControllerOptions;
import io.binnacle.server.options.TestServerOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The server as it is put together for users, with the store in memory and the plugins of
/// admission that are on without being asked for, except those that call webhooks: random
/// configurations would name random hosts. Requests go in where HTTP hands them over, from an
/// administrator, who may speak for others.
public final class FuzzedServer implements AutoCloseable {
  private static final List<String> ADMISSION =
      List.of(
          "namespace-lifecycle",
          "limit-ranger",
          "taint-nodes-by-condition",
          "priority",
          "default-toleration-seconds",
          "default-storage-class",
          "storage-object-in-use-protection",
          "persistent-volume-claim-resize",
          "runtime-class",
          "certificate-approval",
          "certificate-signing",
          "certificate-subject-restriction",
          "default-ingress-class",
          "mutating-admission-policy",
          "validating-admission-policy",
          "resource-quota");

  private final RecordingStore store;
  private final PluginRegistry plugins;
  private final BinnacleServer server;

  /// @param morePlugins more plugins of admission
  public FuzzedServer(Path directory, String... morePlugins) throws Exception {
    this(KubernetesRelease.DEFAULT, directory, morePlugins);
  }

  public FuzzedServer(KubernetesRelease release, Path directory, String... morePlugins)
      throws Exception {
    store = FuzzPlugin.storeOf(directory.resolve("store"));
    plugins =
        PluginRegistry.load(FuzzPlugin.loader(directory), Optional.empty(), PluginSections.NONE);
    server =
        BinnacleServer.start(
            TestServerOptions.of(
                    directory,
                    new TokenSettings(List.of("https://here"), List.of("https://here"), 0),
                    CertificateOptions.none(),
                    ExtensionChoice.of(ExtensionPoint.STORAGE, FuzzPlugin.NAME, "test"),
                    List.of(
                        ExtensionChoice.of(ExtensionPoint.AUTHENTICATION, FuzzPlugin.NAME, "test")),
                    List.of(
                        ExtensionChoice.of(ExtensionPoint.AUTHORIZATION, FuzzPlugin.NAME, "test"),
                        ExtensionChoice.of(ExtensionPoint.AUTHORIZATION, "rbac", "test")),
                    Stream.concat(ADMISSION.stream(), Stream.of(morePlugins))
                        .map(name -> ExtensionChoice.of(ExtensionPoint.ADMISSION, name, "test"))
                        .toList(),
                    ControllerOptions.none())
                .withKubernetes(BuiltInApis.of(release.defaults())),
            plugins);
  }

  public Response handle(RawRequest request) {
    return server.handle(request);
  }

  /// Forgets what this thread's requests have changed, and as what they were authorized.
  void mark() {
    store.mark();
    RecordingAuthorizer.mark();
  }

  /// An object that was created, changed or deleted.
  record Written(ObjectValue object, boolean created) {}

  /// What this thread's requests have written since the mark.
  List<Written> written() {
    return store.written().stream()
        .map(written -> new Written(value(written.value()), written.created()))
        .toList();
  }

  /// All objects that there are.
  List<ObjectValue> objects() {
    try {
      return store.objects().stream().map(FuzzedServer::value).toList();
    } catch (StorageException e) {
      throw new IllegalStateException(e);
    }
  }

  private static ObjectValue value(Bytes stored) {
    return JsonReader.readStored(stored.unsafeArray());
  }

  /// The keys that this thread's requests have changed since the mark.
  List<String> changed() {
    try {
      return store.changed();
    } catch (StorageException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    server.close();
    plugins.close();
  }
}
