package io.binnacle.controllers.certificateauthority;

import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.controllers.common.QueueingController;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.certificates.v1.ClusterTrustBundle;
import io.binnacle.views.certificates.v1.ClusterTrustBundleSpec;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedInformer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Publishes the CAs of the API server as the only ClusterTrustBundle of the signer
/// `kubernetes.io/kube-apiserver-serving`. The bundle's name contains a hash of its content. When
/// the CAs change, the new bundle is created before the old one is deleted, so that pods always
/// find one.
public final class TrustBundlePublisher extends QueueingController {
  private static final String SIGNER = "kubernetes.io/kube-apiserver-serving";
  private static final String NAME_PREFIX = SIGNER.replace('/', ':') + ":";
  private static final int HASH_DIGITS = 24;

  /// One key stands for all bundles of the signer.
  private static final ObjectKey KEY = new ObjectKey("", "kube-apiserver-serving");

  private final TypedInformer<ClusterTrustBundle> bundles;
  private volatile String certificates = "";

  /// The settings, named as kube-controller-manager's flags.
  ///
  /// @param rootCaFile the CA bundle to publish; defaults to that of
  ///   `root-ca-certificate-publisher-controller`, or else to the cluster CA
  public record Settings(Optional<Path> rootCaFile) {}

  private TrustBundlePublisher(PluginContext context) {
    this.bundles = TypedInformer.of(context, ClusterTrustBundle.TYPE);
  }

  public static TrustBundlePublisher of(Settings settings, PluginContext context)
      throws SpiException {
    TrustBundlePublisher publisher = new TrustBundlePublisher(context);
    RootCaFile file = RootCaFile.of(settings.rootCaFile(), context);
    context.watchFiles(List.of(file.path()), () -> publisher.load(file));
    return publisher;
  }

  private String load(RootCaFile file) throws SpiException {
    certificates = file.read();
    queue.add(KEY);
    return certificates;
  }

  @Override
  protected List<ObjectKey> initialKeys() {
    return List.of(KEY);
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(
        Triggers.of(
            ClusterTrustBundle.TYPE, bundle -> isOfSigner(bundle) ? List.of(KEY) : List.of()));
  }

  @Override
  public int workers() {
    return 1;
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client) throws SpiException {
    String content = certificates;
    String name = NAME_PREFIX + Sha256.hex(content).substring(0, HASH_DIGITS);
    ClusterTrustBundleSpec spec =
        new ClusterTrustBundleSpec().withSignerName(SIGNER).withTrustBundle(content);
    Optional<ClusterTrustBundle> existing = bundles.get("", name);
    if (existing.isEmpty()) {
      client.create(new ClusterTrustBundle().withName(name).withSpec(spec));
    } else if (!existing.get().spec().trustBundle().equals(content)) {
      client.update(existing.get().withSpec(spec));
    }
    for (ClusterTrustBundle bundle : bundles.list()) {
      if (isOfSigner(bundle) && !bundle.name().equals(name)) {
        client.delete(bundle);
      }
    }
    return new Result.Done();
  }

  private static boolean isOfSigner(ClusterTrustBundle bundle) {
    return bundle.spec().signerName().equals(SIGNER);
  }
}
