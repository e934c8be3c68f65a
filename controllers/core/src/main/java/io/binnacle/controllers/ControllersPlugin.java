package io.binnacle.controllers;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.controllers.autoscaler.HpaController;
import io.binnacle.controllers.autoscaler.HpaSettings;
import io.binnacle.controllers.bootstraptoken.BootstrapSigner;
import io.binnacle.controllers.bootstraptoken.TokenCleaner;
import io.binnacle.controllers.certificate.CertificateRequestCleaner;
import io.binnacle.controllers.certificate.CsrApprovingController;
import io.binnacle.controllers.certificate.CsrSigningController;
import io.binnacle.controllers.certificate.KubeletServingApprover;
import io.binnacle.controllers.certificate.KubeletServingSettings;
import io.binnacle.controllers.certificate.SigningSettings;
import io.binnacle.controllers.certificateauthority.RootCaPublisher;
import io.binnacle.controllers.certificateauthority.TrustBundlePublisher;
import io.binnacle.controllers.clusterrole.ClusterRoleAggregationController;
import io.binnacle.controllers.common.BuiltInController;
import io.binnacle.controllers.cronjob.CronJobController;
import io.binnacle.controllers.cronjob.CronJobSettings;
import io.binnacle.controllers.daemonset.DaemonSetController;
import io.binnacle.controllers.deployment.DeploymentController;
import io.binnacle.controllers.disruption.DisruptionController;
import io.binnacle.controllers.endpoints.EndpointsController;
import io.binnacle.controllers.endpointslice.EndpointSliceController;
import io.binnacle.controllers.endpointslice.EndpointSliceSettings;
import io.binnacle.controllers.endpointslicemirroring.EndpointSliceMirroringController;
import io.binnacle.controllers.ephemeralvolume.EphemeralVolumeController;
import io.binnacle.controllers.garbagecollector.GarbageCollector;
import io.binnacle.controllers.job.JobController;
import io.binnacle.controllers.kubeadm.AddonController;
import io.binnacle.controllers.kubeadm.AddonSettings;
import io.binnacle.controllers.kubeadm.KubeadmController;
import io.binnacle.controllers.kubeadm.KubeadmSettings;
import io.binnacle.controllers.loadbalancer.LoadBalancerController;
import io.binnacle.controllers.nodeipam.NodeIpamController;
import io.binnacle.controllers.nodeipam.NodeIpamSettings;
import io.binnacle.controllers.nodelifecycle.NodeLifecycleController;
import io.binnacle.controllers.nodelifecycle.NodeLifecycleSettings;
import io.binnacle.controllers.nodettl.NodeTtlController;
import io.binnacle.controllers.podgc.PodGarbageCollector;
import io.binnacle.controllers.podgc.PodGarbageCollectorSettings;
import io.binnacle.controllers.podgroup.PodGroupProtectionController;
import io.binnacle.controllers.quota.ResourceQuotaController;
import io.binnacle.controllers.replicaset.ReplicaSetController;
import io.binnacle.controllers.resourceclaim.ResourceClaimController;
import io.binnacle.controllers.serviceaccount.DefaultAccountController;
import io.binnacle.controllers.serviceaccount.LegacyTokenCleaner;
import io.binnacle.controllers.serviceaccount.TokenControllerFactory;
import io.binnacle.controllers.serviceaccount.TokenSettings;
import io.binnacle.controllers.simulation.SimulationCleanupController;
import io.binnacle.controllers.statefulset.StatefulSetController;
import io.binnacle.controllers.storagemigration.StorageVersionMigrator;
import io.binnacle.controllers.tainteviction.DeviceTaintEvictionController;
import io.binnacle.controllers.tainteviction.TaintEvictionController;
import io.binnacle.controllers.ttlafterfinished.TtlAfterFinishedController;
import io.binnacle.controllers.volumeattachment.AttachDetachController;
import io.binnacle.controllers.volumebinder.DefaultStorageClassController;
import io.binnacle.controllers.volumebinder.VolumeBinder;
import io.binnacle.controllers.volumeexpander.VolumeExpander;
import io.binnacle.controllers.volumeprotection.PvcProtectionController;
import io.binnacle.controllers.volumeprotection.VolumeAttributesClassProtectionController;
import io.binnacle.controllers.volumeprotection.VolumeProtectionController;
import io.binnacle.kinds.pod.PodGroup;
import io.binnacle.kinds.simulation.SimulatedAddresses;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.controller.ControllerFactory;
import io.binnacle.views.certificates.v1.ClusterTrustBundle;
import io.binnacle.views.certificates.v1.PodCertificateRequest;
import io.binnacle.views.storagemigration.v1.StorageVersionMigration;
import java.util.List;

/// Lists the controllers, with the names that Kubernetes gives them, their service accounts and
/// their Events.
public final class ControllersPlugin implements Plugin {
  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(
        // Workloads
        BuiltInController.of("deployment-controller", DeploymentController::new)
            .withAlias("deployment"),
        BuiltInController.of("replicaset-controller", ReplicaSetController::ofReplicaSets)
            .withAlias("replicaset"),
        BuiltInController.of(
                "replicationcontroller-controller", ReplicaSetController::ofReplicationControllers)
            .withAlias("replicationcontroller")
            .withAccount("replication-controller")
            .withEventComponent("replication-controller"),
        BuiltInController.of("statefulset-controller", StatefulSetController::new)
            .withAlias("statefulset"),
        BuiltInController.of("daemonset-controller", DaemonSetController::new)
            .withAlias("daemonset")
            .withAccount("daemon-set-controller"),
        BuiltInController.of("job-controller", JobController::new).withAlias("job"),
        BuiltInController.of("cronjob-controller", CronJobSettings.class, CronJobController::new)
            .withAlias("cronjob"),
        BuiltInController.of("ttl-after-finished-controller", TtlAfterFinishedController::new)
            .withAlias("ttl-after-finished"),
        BuiltInController.of(
                "horizontal-pod-autoscaler-controller", HpaSettings.class, HpaController::new)
            .withAlias("horizontalpodautoscaling")
            .withAccount("horizontal-pod-autoscaler")
            .withEventComponent("horizontal-pod-autoscaler"),
        BuiltInController.of("disruption-controller", DisruptionController::new)
            .withAlias("disruption")
            .withEventComponent("controllermanager"),
        BuiltInController.of("podgroup-protection-controller", PodGroupProtectionController::new)
            .onlyIfServed(PodGroup.TYPE),
        // Garbage, quota and devices
        BuiltInController.of("garbage-collector-controller", GarbageCollector::new)
            .withAlias("garbagecollector")
            .withAccount("generic-garbage-collector"),
        BuiltInController.of(
                "pod-garbage-collector-controller",
                PodGarbageCollectorSettings.class,
                PodGarbageCollector::new)
            .withAlias("podgc")
            .withAccount("pod-garbage-collector"),
        BuiltInController.of("resourcequota-controller", ResourceQuotaController::new)
            .withAlias("resourcequota"),
        BuiltInController.of("resourceclaim-controller", ResourceClaimController::new)
            .withAlias("resource-claim-controller")
            .withAccount("resource-claim-controller")
            .withEventComponent("resource_claim"),
        BuiltInController.of("device-taint-eviction-controller", DeviceTaintEvictionController::new)
            .onlyIfEnabled(FeatureGate.DRA_DEVICE_TAINTS),
        BuiltInController.of("storage-version-migrator-controller", StorageVersionMigrator::new)
            .withAlias("svm")
            .onlyIfServed(StorageVersionMigration.TYPE),
        // Nodes
        BuiltInController.of(
                "node-lifecycle-controller",
                NodeLifecycleSettings.class,
                NodeLifecycleController::new)
            .withAlias("nodelifecycle")
            .withAccount("node-controller")
            .withEventComponent("node-controller"),
        BuiltInController.of(
                "node-ipam-controller", NodeIpamSettings.class, NodeIpamController::new)
            .withAlias("nodeipam")
            .withAccount("node-controller")
            .withEventComponent("cidrAllocator"),
        BuiltInController.of("taint-eviction-controller", TaintEvictionController::new)
            .withAccount("node-controller"),
        BuiltInController.of("ttl-controller", NodeTtlController::new).withAlias("ttl"),
        // Services
        BuiltInController.of(
                "endpoints-controller",
                EndpointsController.Settings.class,
                EndpointsController::new)
            .withAlias("endpoint")
            .withAccount("endpoint-controller")
            .withEventComponent("endpoint-controller"),
        BuiltInController.of(
                "endpointslice-controller",
                EndpointSliceSettings.class,
                EndpointSliceController::new)
            .withAlias("endpointslice")
            .withEventComponent("endpoint-slice-controller"),
        BuiltInController.of(
                "endpointslice-mirroring-controller",
                EndpointSliceMirroringController.Settings.class,
                EndpointSliceMirroringController::new)
            .withAlias("endpointslicemirroring")
            .withAccount("endpointslicemirroring-controller")
            .withEventComponent("endpoint-slice-mirroring-controller"),
        BuiltInController.of(
                SimulatedAddresses.SERVICE_CONTROLLER,
                LoadBalancerController.Settings.class,
                LoadBalancerController::new)
            .withAlias("service")
            .withAccount("service-controller")
            .withProgram("cloud-controller-manager")
            .withOwnFieldManager()
            .disabledByDefault(),
        // Volumes
        BuiltInController.of(
                "persistentvolume-binder-controller",
                VolumeBinder.Settings.class,
                VolumeBinder::new)
            .withAlias("persistentvolume-binder")
            .withAccount("persistent-volume-binder")
            .withEventComponent("persistentvolume-controller"),
        BuiltInController.of(
                "persistentvolume-attach-detach-controller",
                AttachDetachController.Settings.class,
                AttachDetachController::new)
            .withAlias("attachdetach")
            .withAccount("attachdetach-controller")
            .withEventComponent("attachdetach-controller"),
        BuiltInController.of("persistentvolume-expander-controller", VolumeExpander::new)
            .withAlias("persistentvolume-expander")
            .withAccount("expand-controller")
            .withEventComponent("volume_expand"),
        BuiltInController.of("ephemeral-volume-controller", EphemeralVolumeController::new)
            .withAlias("ephemeral-volume")
            .withEventComponent("ephemeral_volume"),
        BuiltInController.of(
                "persistentvolumeclaim-protection-controller", PvcProtectionController::new)
            .withAlias("pvc-protection")
            .withAccount("pvc-protection-controller"),
        BuiltInController.of(
                "persistentvolume-protection-controller", VolumeProtectionController::new)
            .withAlias("pv-protection")
            .withAccount("pv-protection-controller"),
        BuiltInController.of(
            "volumeattributesclass-protection-controller",
            VolumeAttributesClassProtectionController::new),
        // Identities and roles
        BuiltInController.of("serviceaccount-controller", DefaultAccountController::new)
            .withAlias("serviceaccount")
            .withAccount("service-account-controller"),
        // Acts as kube-controller-manager itself, as upstream's does.
        BuiltInController.of(
                "serviceaccount-token-controller",
                TokenSettings.class,
                TokenControllerFactory::create)
            .withAlias("serviceaccount-token")
            .withUser("system:kube-controller-manager"),
        BuiltInController.of(
                "legacy-serviceaccount-token-cleaner-controller",
                LegacyTokenCleaner.Settings.class,
                LegacyTokenCleaner::new)
            .withAlias("legacy-service-account-token-cleaner")
            .withAccount("legacy-service-account-token-cleaner"),
        BuiltInController.of(
                "root-ca-certificate-publisher-controller",
                RootCaPublisher.Settings.class,
                RootCaPublisher::of)
            .withAlias("root-ca-cert-publisher")
            .withAccount("root-ca-cert-publisher"),
        BuiltInController.of(
                "kube-apiserver-serving-clustertrustbundle-publisher-controller",
                TrustBundlePublisher.Settings.class,
                TrustBundlePublisher::of)
            .withAccount("kube-apiserver-serving-clustertrustbundle-publisher")
            .onlyIfServed(ClusterTrustBundle.TYPE),
        BuiltInController.of(
                "podcertificaterequest-cleaner-controller",
                CertificateRequestCleaner::ofPodRequests)
            .withAccount("podcertificaterequestcleaner")
            .onlyIfServed(PodCertificateRequest.TYPE),
        BuiltInController.of(
                "certificatesigningrequest-approving-controller", CsrApprovingController::new)
            .withAlias("csrapproving")
            .withAccount("certificate-controller"),
        BuiltInController.of(
                "certificatesigningrequest-signing-controller",
                SigningSettings.class,
                CsrSigningController::new)
            .withAlias("csrsigning")
            .withAccount("certificate-controller"),
        BuiltInController.of(
                "certificatesigningrequest-cleaner-controller", CertificateRequestCleaner::ofCsrs)
            .withAlias("csrcleaner")
            .withAccount("certificate-controller"),
        BuiltInController.of("bootstrap-signer-controller", BootstrapSigner::new)
            .withAlias("bootstrapsigner")
            .withAccount("bootstrap-signer")
            .disabledByDefault(),
        BuiltInController.of("token-cleaner-controller", TokenCleaner::new)
            .withAlias("tokencleaner")
            .withAccount("token-cleaner")
            .disabledByDefault(),
        BuiltInController.of(
                "clusterrole-aggregation-controller", ClusterRoleAggregationController::new)
            .withAlias("clusterrole-aggregation")
            .withOwnFieldManager(),
        // Not in Kubernetes
        BuiltInController.optional(
            "default-storage-class-controller", _ -> new DefaultStorageClassController()),
        BuiltInController.optional(
                "simulation-cleanup-controller",
                SimulationCleanupController.Settings.class,
                SimulationCleanupController::new)
            .enabledByDefault(),
        BuiltInController.optional(
            "kubelet-serving-approver-controller",
            KubeletServingSettings.class,
            KubeletServingApprover::new),
        BuiltInController.optional(
            "kubeadm-controller", KubeadmSettings.class, KubeadmController::of),
        BuiltInController.optional(
            "addon-controller",
            AddonSettings.class,
            (settings, context) ->
                new AddonController(settings, context.kubernetesFeatures().version())));
  }
}
