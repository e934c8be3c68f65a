package io.binnacle.server.doctor;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.cluster.doctor.Check;
import io.binnacle.cluster.doctor.Finding;
import io.binnacle.cluster.doctor.Severity;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.kinds.node.HollowNodes;
import io.binnacle.kinds.simulation.SimulatedAddresses;
import io.binnacle.kinds.simulation.SimulatedVolumes;
import io.binnacle.kinds.volume.StorageClasses;
import io.binnacle.server.options.ControllerOptions;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.ResourceObject;
import io.binnacle.views.ResourceType;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.core.v1.Service;
import io.binnacle.views.networking.v1.Ingress;
import io.binnacle.views.storage.v1.StorageClass;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Finds simulated objects in a cluster for real workloads. Thread-safe.
final class SimulationChecks {
  private static final int LISTED_OBJECTS = 10;
  private static final Cidr POOL = Cidr.parse(SimulatedAddresses.DEFAULT_POOL).orElseThrow();
  private static final GroupVersionResource CRDS =
      new GroupVersionResource("apiextensions.k8s.io", "v1", "customresourcedefinitions");

  private final MatchingObjects realNodes;
  private final List<Rule> rules;

  /// @param isForHollowNodes whether the objects are in order while the server runs hollow nodes
  private record Rule(
      String subject,
      MatchingObjects objects,
      Severity severity,
      boolean isForHollowNodes,
      String problem,
      String remedy) {
    Optional<Finding> finding() {
      List<ObjectKey> found = objects.find();
      if (found.isEmpty()) {
        return Optional.empty();
      }
      String names =
          found.stream()
              .limit(LISTED_OBJECTS)
              .map(key -> key.namespace().isEmpty() ? key.name() : key.toString())
              .collect(Collectors.joining(", "));
      String rest =
          found.size() > LISTED_OBJECTS ? " and " + (found.size() - LISTED_OBJECTS) + " more" : "";
      return Optional.of(
          Check.SIMULATION.finding(severity, problem + ": " + names + rest, remedy).about(subject));
    }
  }

  /// @param cache returns the objects of a resource
  SimulationChecks(Function<GroupVersionResource, Iterable<ObjectVersion>> cache) {
    realNodes = matching(cache, Node.TYPE, HollowNodes::hasRealKubelet);
    rules =
        List.of(
            new Rule(
                "mountable-volumes",
                matching(cache, PersistentVolume.TYPE, SimulatedVolumes::isMountable),
                Severity.CRITICAL,
                /* isForHollowNodes= */ false,
                "Pods lose the data in these simulated PersistentVolumes when they move to another"
                    + " node",
                "copy the data from /var/lib/simulated on the nodes to real volumes, and then"
                    + " delete the PVCs"),
            new Rule(
                "confined-volumes",
                matching(
                    cache,
                    PersistentVolume.TYPE,
                    each ->
                        SimulatedVolumes.mayHoldData(each) && !SimulatedVolumes.isMountable(each)),
                Severity.WARNING,
                /* isForHollowNodes= */ true,
                "real nodes cannot use these simulated PersistentVolumes of an earlier release",
                "if a real node has ever mounted one, copy the data from /var/lib/simulated on that"
                    + " node to a real volume; then delete the PVCs"),
            new Rule(
                "volumes",
                matching(
                    cache,
                    PersistentVolume.TYPE,
                    each ->
                        SimulatedVolumes.isSimulated(each) && !SimulatedVolumes.mayHoldData(each)),
                Severity.WARNING,
                /* isForHollowNodes= */ true,
                "real nodes cannot use these simulated PersistentVolumes",
                "they hold no data; delete their PVCs, and create them with another StorageClass"),
            new Rule(
                "default-storage-class",
                matching(
                    cache,
                    StorageClass.TYPE,
                    each -> simulatesVolumes(each) && StorageClasses.isDefault(each)),
                Severity.WARNING,
                /* isForHollowNodes= */ false,
                "the default StorageClass only simulates volumes",
                "set its annotation storageclass.kubernetes.io/is-default-class to false"),
            new Rule(
                "storage-classes",
                matching(
                    cache,
                    StorageClass.TYPE,
                    each -> simulatesVolumes(each) && !StorageClasses.isDefault(each)),
                Severity.INFO,
                /* isForHollowNodes= */ true,
                "these StorageClasses provision volumes only for hollow nodes",
                "delete them"),
            new Rule(
                "services",
                matching(
                    cache,
                    Service.TYPE,
                    each ->
                        SimulatedAddresses.isSimulated(each)
                            || SimulatedAddresses.isSimulatedAsCloud(each, POOL)),
                Severity.WARNING,
                /* isForHollowNodes= */ false,
                "no traffic reaches the simulated addresses of these Services",
                "clear status.loadBalancer; unless a cloud manages them, also remove the finalizer"
                    + " service.kubernetes.io/load-balancer-cleanup"),
            new Rule(
                "ingresses",
                matching(cache, Ingress.TYPE, SimulatedAddresses::isSimulated),
                Severity.WARNING,
                /* isForHollowNodes= */ false,
                "no traffic reaches the simulated addresses of these Ingresses",
                "clear status.loadBalancer"),
            new Rule(
                "nodes",
                matching(cache, Node.TYPE, HollowNodes::hasHollowAnnotation),
                Severity.WARNING,
                /* isForHollowNodes= */ true,
                "these Nodes are left from hollow nodes or --manifests, and run no Pods",
                "delete them; if a kubelet has since joined under such a name, remove the"
                    + " annotations binnacle.io/hollow and binnacle.io/exported instead"),
            new Rule(
                "conversion-webhooks",
                new MatchingObjects(() -> cache.apply(CRDS), SimulationChecks::lostItsWebhook),
                Severity.WARNING,
                /* isForHollowNodes= */ false,
                "these CRDs were applied with a conversion webhook but have none, as after"
                    + " --manifests loaded them from a dump",
                "apply their original manifests, and check the objects that were written since"));
  }

  private static <T extends ResourceObject<T>> MatchingObjects matching(
      Function<GroupVersionResource, Iterable<ObjectVersion>> cache,
      ResourceType<T> type,
      Predicate<T> condition) {
    return new MatchingObjects(
        () -> cache.apply(type.resource()), object -> condition.test(type.view(object)));
  }

  private static boolean simulatesVolumes(StorageClass storageClass) {
    return storageClass.provisioner().equals(SimulatedVolumes.PROVISIONER);
  }

  /// A dump keeps the records of `kubectl apply` and of the field managers, which the removal of
  /// the webhook did not update.
  static boolean lostItsWebhook(ObjectValue crd) {
    return crd.hasTextAt("None", "spec", "conversion", "strategy")
        && (crd.text("metadata", "annotations", "kubectl.kubernetes.io/last-applied-configuration")
                .filter(applied -> applied.contains("\"strategy\":\"Webhook\""))
                .isPresent()
            || crd.objects("metadata", "managedFields").stream()
                .anyMatch(
                    entry ->
                        entry.at("fieldsV1", "f:spec", "f:conversion", "f:webhook").isPresent()));
  }

  List<Finding> findings(EffectiveExtensions server) {
    boolean runsHollowNodes =
        EffectiveExtensions.names(server.controllers()).contains(ControllerOptions.HOLLOW_NODES);
    boolean isForRealNodes =
        server.options().controllers().realNodesSource().isPresent()
            || (server.options().peers().isPresent() && !runsHollowNodes)
            || !realNodes.find().isEmpty();
    return rules.stream()
        .filter(rule -> isForRealNodes && !(runsHollowNodes && rule.isForHollowNodes()))
        .flatMap(rule -> rule.finding().stream())
        .toList();
  }
}
