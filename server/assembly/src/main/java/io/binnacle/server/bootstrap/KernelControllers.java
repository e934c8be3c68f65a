package io.binnacle.server.bootstrap;

import io.binnacle.admissionpolicy.PolicyStatusController;
import io.binnacle.aggregation.ApiAggregator;
import io.binnacle.apis.bootstrap.ObjectReconciler;
import io.binnacle.apis.core.namespace.NamespaceController;
import io.binnacle.apis.core.service.ServiceAllocationRepair;
import io.binnacle.apis.networking.DefaultServiceCidr;
import io.binnacle.apis.networking.ServiceCidrController;
import io.binnacle.cluster.join.JoinTokenCleaner;
import io.binnacle.cluster.presence.IdentityLeaseController;
import io.binnacle.cluster.presence.LeaseEndpointReconciler;
import io.binnacle.cluster.presence.MasterLeases.Server;
import io.binnacle.customresources.CrdStatusController;
import io.binnacle.customresources.InstanceDeletionController;
import io.binnacle.kernel.catalog.LiveCatalog;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.registry.CachedObjectReader;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.server.authorization.ControllerAccount;
import io.binnacle.server.lifecycle.LeaderTasks;
import io.binnacle.server.lifecycle.PostStartHook;
import io.binnacle.server.lifecycle.PostStartTasks;
import io.binnacle.server.storage.OpenStore;
import java.util.random.RandomGenerator;

/// Starts the controllers that every server has, whichever plugins it runs: those of namespaces,
/// custom resources, Services' addresses, leases and aggregated APIs.
final class KernelControllers {
  private final LiveCatalog catalog;
  private final ResourceCatalog builtIn;
  private final CachedObjectReader objects;
  private final OpenStore storage;
  private final FencedClients clients;
  private final ObjectReconciler reconciler;
  private final ObjectReconciler leaderReconciler;
  private final LeaderTasks leader;
  private final PostStartTasks tasks;
  private final ServerTime time;
  private final RandomGenerator random;

  /// @param reconciler for the objects that each server writes
  /// @param leaderReconciler for the objects that only the leader writes
  KernelControllers(
      LiveCatalog catalog,
      CachedObjectReader objects,
      OpenStore storage,
      FencedClients clients,
      ObjectReconciler reconciler,
      ObjectReconciler leaderReconciler,
      LeaderTasks leader,
      ServerTime time,
      RandomGenerator random) {
    this.catalog = catalog;
    this.builtIn = catalog.get();
    this.objects = objects;
    this.storage = storage;
    this.clients = clients;
    this.reconciler = reconciler;
    this.leaderReconciler = leaderReconciler;
    this.leader = leader;
    this.tasks = leader.tasks();
    this.time = time;
    this.random = random;
  }

  /// @param addresses the ranges of the Services' addresses
  /// @param self the address and port of this server
  /// @param runsNamespaceController whether to run the controller of namespaces
  /// @param hasControllers whether the server does the work of kube-controller-manager too
  void start(
      DefaultServiceCidr addresses,
      Server self,
      ApiAggregator aggregation,
      boolean runsNamespaceController,
      boolean hasControllers) {
    tasks.start("custom-resources", storage.crds()::run, PostStartHook.CUSTOM_RESOURCE_INFORMERS);
    leader.startController(
        "definition-status",
        new CrdStatusController(
            catalog,
            storage.objects(),
            clients.asServer(leader.fence()),
            storage.crds(),
            leader.isLeader(),
            time),
        PostStartHook.CUSTOM_RESOURCE_CONTROLLERS);
    leader.startController(
        "definition-deletion",
        new InstanceDeletionController(
            storage.crds(),
            catalog,
            storage.objects(),
            clients.asServer(leader.fence()),
            leader.isLeader(),
            leader.scope(),
            time));
    if (runsNamespaceController) {
      leader.startController(
          "namespace-controller",
          new NamespaceController(
              catalog,
              storage.objects(),
              objects,
              clients.local(ControllerAccount.NAMESPACES, leader.fence()),
              aggregation.remoteObjectDeleter(
                  clients.aggregated(ControllerAccount.NAMESPACES, leader.fence())),
              leader.isLeader(),
              leader.scope(),
              time));
    }
    leader.start(
        "service-allocation-repair",
        new ServiceAllocationRepair(
                builtIn, storage.objects(), leader.isLeader(), time.clock(), random)
            ::run,
        PostStartHook.SERVICE_REPAIR);
    leader.startController(
        "service-cidrs",
        new ServiceCidrController(
            builtIn,
            storage.objects(),
            objects,
            clients.local(ControllerAccount.SERVICE_CIDRS, leader.fence()),
            addresses,
            leaderReconciler,
            leader.isLeader(),
            time.clock()),
        PostStartHook.SERVICE_CIDR);
    leader.startController(
        "policy-status",
        new PolicyStatusController(
            catalog,
            storage.objects(),
            objects,
            clients.local(ControllerAccount.POLICY_STATUS, leader.fence()),
            leader.isLeader(),
            hasControllers));
    tasks.start(
        "kubernetes-endpoints",
        new LeaseEndpointReconciler(
                storage.leadership().masterLeases(self), reconciler, objects, time)
            ::run,
        PostStartHook.KUBERNETES_SERVICE);
    leader.start(
        "join-token-cleaner",
        new JoinTokenCleaner(leaderReconciler, objects, leader.isLeader(), time.clock(), time)
            ::run);
    tasks.start(
        "identity-leases",
        new IdentityLeaseController(
                storage.leadership().identity().name(),
                reconciler,
                leaderReconciler,
                objects,
                leader.isLeader(),
                time,
                random)
            ::run,
        PostStartHook.IDENTITY_LEASE,
        PostStartHook.IDENTITY_LEASE_COLLECTION);
    startAggregation(aggregation);
  }

  private void startAggregation(ApiAggregator aggregation) {
    tasks.start(
        "apiservice-availability",
        () ->
            leader
                .scope()
                .run(
                    probes ->
                        leader.runController(
                            "apiservice-availability",
                            aggregation.availabilityController(leader.isLeader(), probes))),
        PostStartHook.LOCAL_AVAILABILITY,
        PostStartHook.REMOTE_AVAILABILITY);
    tasks.startController(
        "aggregated-documents",
        aggregation.documentController(),
        PostStartHook.AGGREGATION_INFORMERS,
        PostStartHook.API_REGISTRATION,
        PostStartHook.AGGREGATED_DISCOVERY,
        PostStartHook.AGGREGATED_OPENAPI_V2,
        PostStartHook.AGGREGATED_OPENAPI_V3);
    leader.startController(
        "local-apiservices",
        aggregation.localApiController(leader.isLeader()),
        PostStartHook.LOCAL_REGISTRATION);
  }
}
