package io.binnacle.spi;

import io.binnacle.spi.admission.MatchConditions;
import io.binnacle.spi.authentication.ClientCertificateVerifier;
import io.binnacle.spi.authentication.TokenTrust;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.controller.ApiResource;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.expression.DeviceSelector;
import io.binnacle.spi.expression.ExpressionCompiler;
import io.binnacle.spi.expression.ExpressionType;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.scheduler.SchedulerPluginRegistry;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.webhook.ClientTlsSettings;
import io.binnacle.spi.webhook.JsonClient;
import io.binnacle.spi.webhook.ReviewClient;
import io.binnacle.spi.webhook.WebhookClient;
import java.nio.file.Path;
import java.security.PublicKey;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Gives an extension access to the server: API objects, permissions, remote services and files.
///
/// Every method works in every extension. `config check` and startup create extensions before the
/// server handles requests: until then, whatever needs the API fails with kind
/// [ErrorKind#UNAVAILABLE].
///
/// Thread-safe. Only Binnacle implements it, so a later version can add methods.
public interface PluginContext extends ExtensionContext {

  /// Returns a service that the extensions of this plugin share. The first call creates and starts
  /// it, so call this method in the factory.
  ///
  /// @throws SpiException when the service cannot be created or started; a later call tries again
  <S> S service(SharedService<?, S> service) throws SpiException;

  /// Returns the id of this server, which is the name of its Lease in `kube-system`. Metrics that
  /// kube-apiserver labels with `apiserver_id_hash` have the SHA-256 of it.
  String serverId();

  /// Returns the Kubernetes version, the feature gates and the built-in resources of the control
  /// plane. Never blocks, and returns the same value for as long as the extension exists.
  KubernetesFeatures kubernetesFeatures();

  /// Reads API objects from the server's cache and follows their changes, with the permissions of
  /// [#client]:
  ///
  /// ```java
  /// GroupVersionResource namespaces = GroupVersionResource.core("namespaces");
  /// Optional<ObjectValue> found = context.objects().get(namespaces, new ObjectKey("", "default"));
  /// ```
  ObjectReader objects();

  /// Reads and writes API objects through the server's ordinary pipeline. A controller gets its own
  /// permissions, and any other extension the server's. To act as the user who calls an API, use
  /// [io.binnacle.spi.api.ApiRequest#client].
  ControllerClient client();

  /// Checks permissions of users with all authorizers of the server, for extensions that need more
  /// than the permission for the request itself. This example checks whether the user may `use` the
  /// object `west` of `gates.example.com`:
  ///
  /// ```java
  /// AccessRequest question =
  ///     new AccessRequest.ResourceAccess(
  ///         request.user(), "use", "example.com", "*", "gates", "", "", "west");
  /// boolean may = context.authorizer().authorize(question) instanceof Decision.Allow;
  /// ```
  ///
  /// It fails with kind [ErrorKind#UNAVAILABLE] when the rules cannot be read now; a plugin should
  /// not catch that exception, so that the client retries. An authorizer that calls it is itself
  /// asked again.
  Authorizer authorizer();

  /// Returns a client for admission webhooks.
  ///
  /// @param kubeconfig a kubeconfig file whose users are the credentials for webhooks: the user
  ///   named like the host of a webhook, or like a wildcard such as `*.example.com`; empty if the
  ///   server calls webhooks without credentials
  /// @throws SpiException when the file cannot be used
  WebhookClient webhookClient(Optional<Path> kubeconfig) throws SpiException;

  /// Returns a client for the server of the current context in a kubeconfig file, for webhooks that
  /// are configured by such a file. Reads the file at once and opens no connection; use
  /// [#watchFiles] to follow its changes.
  ///
  /// @throws SpiException when the file cannot be used; the message names it
  ReviewClient reviewClient(Path kubeconfig) throws SpiException;

  /// Like [#reviewClient(Path)], with another pause before a failed review is sent again.
  ///
  /// @param firstPause the first pause, by default 500 ms; each further one is half as long again
  /// @throws SpiException when the file cannot be used; the message names it
  ReviewClient reviewClient(Path kubeconfig, Duration firstPause) throws SpiException;

  /// Returns a client that posts JSON to any URL. Opens no connection.
  ///
  /// @throws SpiException when a certificate or the key cannot be used
  JsonClient jsonClient(ClientTlsSettings tls) throws SpiException;

  /// Like [#jsonClient(ClientTlsSettings)], but connects as an entry of the server's
  /// EgressSelectorConfiguration says, for example through a Konnectivity server. If that fails,
  /// the call fails.
  ///
  /// @param egressSelection `cluster` or `controlplane`
  /// @throws SpiException also when the server's configuration has no such entry
  JsonClient jsonClient(ClientTlsSettings tls, String egressSelection) throws SpiException;

  /// Compiles the `matchConditions` of a webhook. A condition that does not compile fails when it
  /// is evaluated.
  ///
  /// @param webhook the entry of the webhook in its configuration object, with `name` and
  ///   `matchConditions`
  MatchConditions matchConditions(ObjectValue webhook);

  /// Loads webhook configurations, or admission policies and their bindings, from the YAML and JSON
  /// files of a directory, like kube-apiserver's `staticManifestsDir`. The objects must be valid
  /// for the API, have names that end with `.static.k8s.io`, and refer to no Service and no
  /// parameters. To be called in [Lifecycle#start]:
  ///
  /// ```java
  /// List<String> kinds = List.of("ValidatingWebhookConfiguration");
  /// context.watchAdmissionManifests(directory, kinds, all -> configurations = all);
  /// ```
  ///
  /// @param kinds the kinds of `admissionregistration.k8s.io/v1` that the directory may have
  /// @param listener gets all objects with their defaults, sorted by name: before this method
  ///   returns, and within seconds of each change that leaves all files valid. Called by one thread
  ///   at a time
  /// @throws SpiException when a file cannot be used now, with its name and line, or when the
  ///   feature gate `ManifestBasedAdmissionControlConfig` is disabled
  void watchAdmissionManifests(
      Path directory, List<String> kinds, Consumer<List<ObjectValue>> listener) throws SpiException;

  /// Returns a compiler for CEL expressions, for extensions whose configuration has some.
  ///
  /// @param variables the types of the variables that the expressions can read, by name
  ExpressionCompiler expressions(Map<String, ExpressionType> variables);

  /// Compiles a CEL selector of devices, for schedulers. That takes milliseconds: keep the result.
  ///
  /// @throws SpiException with kind [ErrorKind#CALLER] when the expression has errors
  DeviceSelector deviceSelector(String expression) throws SpiException;

  /// Returns the installed filter and score plugins, for a controller that schedules pods.
  SchedulerPluginRegistry schedulerPlugins();

  /// Returns the informer of a resource. While the resource is not served, it has no objects.
  ///
  /// A controller needs the permissions `list` and `watch` for the resource in all namespaces, or
  /// it does not start, unless its plugin has installed the CRD. If it is running already, this
  /// method throws an unchecked exception, which the controller should not catch: its key is then
  /// retried. In other extensions, a read waits until the informer has all objects, and fails the
  /// current request if that takes ten seconds.
  Informer informer(GroupVersionResource resource);

  /// The directory of the server's own certificates and keys: `ca.crt` and `ca.key` of its
  /// authority, and `sa.key`, which signs tokens of service accounts. It may be in memory, so that
  /// only methods of [java.nio.file.Files] can read it.
  ///
  /// The files may change while the server runs. While the authority is rotated, `ca.crt` has two
  /// certificates, and `ca.key` belongs to the first.
  Path serverKeys();

  /// Returns the resources that the server serves at the moment, each in the version that clients
  /// prefer. Those of aggregated APIs are not among them.
  List<ApiResource> apiResources();

  /// Reads a file with one object in YAML or JSON, for extensions whose settings are in a format of
  /// Kubernetes, such as a KubeSchedulerConfiguration.
  ///
  /// @throws SpiException when the file cannot be read or has no object; the message names it
  ObjectValue readFile(Path file) throws SpiException;

  /// Parses an object in YAML or JSON, for files that contain several objects or other text.
  ///
  /// @param source where the text comes from, for the message of the exception: `policies.jsonl:3`
  /// @throws SpiException when the text is not an object; the message begins with the source
  ObjectValue parseObject(String source, String text) throws SpiException;

  /// Returns a verifier for client certificates that other authorities have issued. The server
  /// names these authorities to clients too, so that they present such a certificate. To be called
  /// in [Lifecycle#start].
  ///
  /// @param authorities a PEM file with the authorities; its changes are followed
  /// @throws SpiException when the file cannot be used; the message names it
  ClientCertificateVerifier clientCertificateVerifier(Path authorities) throws SpiException;

  /// The issuers, audiences and keys of the service account tokens that the server issues. The keys
  /// may change while the server runs.
  TokenTrust tokenTrust();

  /// Returns the keys of [#tokenTrust] to which an external signer has given this ID; none if the
  /// server signs tokens itself. For an unknown ID, it may block while the server calls the signer.
  /// Thread-safe.
  ///
  /// @param keyId the `kid` in the header of a token
  List<PublicKey> externalTokenKeys(String keyId);
}
