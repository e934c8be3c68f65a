package io.binnacle.embedded;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// A running control plane within this JVM. Thread-safe. Methods throw a [ControlPlaneException]
/// when they cannot do what they were asked to.
public interface EmbeddedControlPlane extends AutoCloseable {
  /// Handles a request as the administrator, without a socket. It passes the same authorization and
  /// admission as a request from the network.
  HttpReply send(HttpCall call);

  /// Creates or changes the objects of the manifests, as server-side apply does, and sets their
  /// statuses too. Namespaces and CustomResourceDefinitions come first, wherever they stand in the
  /// manifests. Returns when the definitions are served. No [fault][#inject] applies to this.
  void apply(List<Manifest> manifests);

  /// Listens on a free port of 127.0.0.1, if it does not yet, and returns the URL.
  URI listen();

  /// The administrator's kubeconfig. Listens, as [#listen] does.
  String kubeconfig();

  /// Returns a kubeconfig with a new token and the namespace of a ServiceAccount. The token is
  /// valid for as long as the server allows. Listens, as [#listen] does. Fails if the
  /// ServiceAccount does not exist.
  String serviceAccountKubeconfig(String namespace, String name);

  /// Starts a control plane with the same objects, definitions and flags. From then on neither sees
  /// changes of the other. Its clock continues from this one's time.
  EmbeddedControlPlane fork();

  /// Like [#fork], but the fork's [#history] begins with that of this control plane.
  EmbeddedControlPlane forkWithHistory();

  /// Starts a control plane with the same objects and keys, as if this one had restarted with other
  /// flags. This one keeps running. The new one's clock and [#history] continue from this one's.
  ///
  /// @param flags replace all flags of this control plane; they must select the same Kubernetes
  ///   version
  EmbeddedControlPlane forkWithFlags(List<String> flags);

  /// The time by the control plane's clock. It follows the system's clock until [#advance].
  Instant now();

  /// Advances the control plane's clock. Everything that falls due in between happens, in its
  /// order: Leases and tokens expire, CronJobs start, finished Jobs are removed. The clock stands
  /// still at each of these moments until their work is done. [#awaitQuiescence] waits for the
  /// result of the last.
  ///
  /// Timeouts of requests and connections are real time. The certificate in [#kubeconfig] stays
  /// valid; other client certificates expire by this clock.
  ///
  /// After the first two minutes, the heartbeats of hollow nodes and the polls of controllers, such
  /// as the autoscaler's, happen less and less often, so that a month takes seconds.
  ///
  /// @param duration not negative, and 200 years at most
  void advance(Duration duration);

  /// Waits until the control plane has nothing left to do: no request is running but watches, all
  /// events are written to the connections of their watches, and no controller has an object to
  /// reconcile, or to try again within a second.
  ///
  /// This is exact for all parts of the control plane. It cannot know how a client reacts to an
  /// event: wait for the result of your own controller, or call this again after its last request.
  ///
  /// @return false when the control plane still had work at the end of the timeout
  boolean awaitQuiescence(Duration timeout) throws InterruptedException;

  /// Makes requests fail or wait, as a rule specifies. The newest rule that matches a request
  /// applies.
  ///
  /// A rule applies to requests that start later, so not to a watch that is already open.
  ///
  /// @return a handle that removes the rule when it is closed
  /// @throws IllegalArgumentException if the verb or the resource is unknown; a resource that a CRD
  ///   could add later, such as `websites.example.com`, is accepted
  FaultHandle inject(Fault fault);

  /// Describes each injected rule, removed or not, that no request has matched, with the likely
  /// reason. Leaves out the rules whose [FaultHandle#matched] the caller has read.
  List<String> unmatchedFaults();

  /// The certificate with which to serve [redirected webhooks][#redirectWebhooks]; the same on each
  /// call.
  WebhookCertificate webhookCertificate();

  /// Sends the calls of the admission and conversion webhooks that refer to a Service to
  /// `https://127.0.0.1:PORT` with the same path, and trusts [#webhookCertificate] for them.
  /// Changes no object, and replaces an earlier redirect. Forks inherit it. Fails if there is no
  /// such webhook.
  ///
  /// @param service `NAMESPACE/NAME`, or `*` for all
  void redirectWebhooks(String service, int port);

  /// All changes of an object since the start or the fork, oldest first, even if the object has
  /// been deleted. When the changes of all objects exceed 16 MiB, the oldest are forgotten.
  ///
  /// @param path the object's path, for example `/api/v1/namespaces/default/configmaps/settings`
  /// @throws IllegalArgumentException if no object can have this path, for example because its
  ///   resource is unknown
  List<ObjectChange> history(String path);

  /// The last 20,000 requests and Events since the start or the fork, as text for people: a line
  /// each, oldest first, with time, status, verb, path, user, duration and the message of a
  /// failure. Also has the requests that were not authenticated, and each [#advance]. When they
  /// exceed 16 MiB, the oldest are forgotten.
  String timeline();

  /// Like [#timeline], without the requests of the server and its controllers, unless a fault
  /// applied to them.
  String clientTimeline();

  /// Starts to look for the bugs of operators in the requests from now on, such as hot loops and
  /// missing permissions. Call it before the operator starts. Discards an earlier analysis. Forks
  /// do not inherit it.
  void startAnalysis();

  /// Returns the findings since [#startAnalysis], as if the test ended now.
  AnalysisReport analysis();

  /// Saves the objects and the timeline as they are now, for a user to inspect after the test.
  ///
  /// @param directory an existing, empty directory
  /// @param binnacle the words of the command that runs Binnacle
  /// @return text with the commands that open the saved cluster
  String keep(String directory, List<String> binnacle);

  /// Stops the control plane. Afterwards none of its threads, ports and files is left.
  @Override
  void close();
}
