package io.binnacle.apis;

import io.binnacle.apimachinery.cache.BoundedCache;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apis.admissionregistration.MutatingAdmissionPolicyKind;
import io.binnacle.apis.admissionregistration.PolicyBindingKind;
import io.binnacle.apis.admissionregistration.ValidatingAdmissionPolicyKind;
import io.binnacle.apis.admissionregistration.WebhookConfigurationKind;
import io.binnacle.apis.apiextensions.CustomResourceDefinitionKind;
import io.binnacle.apis.apiregistration.ApiServiceKind;
import io.binnacle.apis.apps.ControllerRevisionKind;
import io.binnacle.apis.apps.DaemonSetKind;
import io.binnacle.apis.apps.DeploymentKind;
import io.binnacle.apis.apps.ReplicaSetKind;
import io.binnacle.apis.apps.StatefulSetKind;
import io.binnacle.apis.authentication.SelfSubjectReviewKind;
import io.binnacle.apis.authentication.TokenReviewKind;
import io.binnacle.apis.authorization.LocalSubjectAccessReviewKind;
import io.binnacle.apis.authorization.SelfSubjectAccessReviewKind;
import io.binnacle.apis.authorization.SelfSubjectRulesReviewKind;
import io.binnacle.apis.authorization.SubjectAccessReviewKind;
import io.binnacle.apis.autoscaling.HorizontalPodAutoscalerKind;
import io.binnacle.apis.batch.CronJobKind;
import io.binnacle.apis.batch.JobKind;
import io.binnacle.apis.certificates.CertificateSigningRequestKind;
import io.binnacle.apis.certificates.ClusterTrustBundleKind;
import io.binnacle.apis.certificates.PodCertificateRequestKind;
import io.binnacle.apis.coordination.LeaseKind;
import io.binnacle.apis.core.componentstatus.ComponentStatusKind;
import io.binnacle.apis.core.config.ConfigMapKind;
import io.binnacle.apis.core.config.SecretKind;
import io.binnacle.apis.core.event.EventKind;
import io.binnacle.apis.core.namespace.NamespaceKind;
import io.binnacle.apis.core.node.NodeKind;
import io.binnacle.apis.core.pod.BindingKind;
import io.binnacle.apis.core.pod.PodKind;
import io.binnacle.apis.core.quota.LimitRangeKind;
import io.binnacle.apis.core.quota.ResourceQuotaKind;
import io.binnacle.apis.core.replication.PodTemplateKind;
import io.binnacle.apis.core.replication.ReplicationControllerKind;
import io.binnacle.apis.core.service.EndpointsKind;
import io.binnacle.apis.core.service.ServiceKind;
import io.binnacle.apis.core.serviceaccount.ServiceAccountKind;
import io.binnacle.apis.core.volume.PersistentVolumeClaimKind;
import io.binnacle.apis.core.volume.PersistentVolumeKind;
import io.binnacle.apis.discovery.EndpointSliceKind;
import io.binnacle.apis.flowcontrol.FlowSchemaKind;
import io.binnacle.apis.flowcontrol.PriorityLevelConfigurationKind;
import io.binnacle.apis.kind.BetaVersion;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.apis.networking.IngressClassKind;
import io.binnacle.apis.networking.IngressKind;
import io.binnacle.apis.networking.IpAddressKind;
import io.binnacle.apis.networking.NetworkPolicyKind;
import io.binnacle.apis.networking.ServiceCidrKind;
import io.binnacle.apis.node.RuntimeClassKind;
import io.binnacle.apis.policy.PodDisruptionBudgetKind;
import io.binnacle.apis.rbac.ClusterRoleBindingKind;
import io.binnacle.apis.rbac.ClusterRoleKind;
import io.binnacle.apis.rbac.RoleBindingKind;
import io.binnacle.apis.rbac.RoleKind;
import io.binnacle.apis.resource.DeviceClassKind;
import io.binnacle.apis.resource.DeviceTaintRuleKind;
import io.binnacle.apis.resource.ResourceClaimKind;
import io.binnacle.apis.resource.ResourceClaimTemplateKind;
import io.binnacle.apis.resource.ResourceSliceKind;
import io.binnacle.apis.scheduling.PodGroupKind;
import io.binnacle.apis.scheduling.PriorityClassKind;
import io.binnacle.apis.scheduling.WorkloadKind;
import io.binnacle.apis.storage.CsiDriverKind;
import io.binnacle.apis.storage.CsiNodeKind;
import io.binnacle.apis.storage.CsiStorageCapacityKind;
import io.binnacle.apis.storage.StorageClassKind;
import io.binnacle.apis.storage.VolumeAttachmentKind;
import io.binnacle.apis.storage.VolumeAttributesClassKind;
import io.binnacle.apis.storagemigration.StorageVersionMigrationKind;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.spi.model.KubernetesFeatures;
import java.util.ArrayList;
import java.util.List;

/// Registers the built-in kinds. A server does not read them here: it gets a [KubernetesApi] with
/// its options. Thread-safe.
public final class BuiltInApis {
  /// More different APIs than this in one process are rare, and only cost time to build again.
  private static final int MOST_SHARED = 16;

  private static final BoundedCache<KubernetesFeatures, KubernetesApi> SHARED =
      new BoundedCache<>(MOST_SHARED);

  private BuiltInApis() {}

  /// Returns the API of control planes with these features, which all of them share.
  public static KubernetesApi of(KubernetesFeatures features) {
    return SHARED.get(features, BuiltInApis::build);
  }

  /// Returns the API of a control plane whose version and features are not specified. For tests.
  public static KubernetesApi defaults() {
    return of(KubernetesRelease.DEFAULT.defaults());
  }

  /// Returns the catalog of [#defaults].
  public static ResourceCatalog catalog() {
    return defaults().catalog();
  }

  private static KubernetesApi build(KubernetesFeatures features) {
    List<KindDefinition> built = new ArrayList<>();
    kinds(features).forEach(kind -> built.add(kind.build(features)));
    for (BetaVersion beta : BetaVersions.enabledIn(features)) {
      KindBuilder stable =
          kinds(features).stream()
              .filter(kind -> kind.address().equals(beta.stable()))
              .findFirst()
              .orElseThrow();
      built.add(stable.inVersion(beta, features.version()).build(features));
    }
    return KubernetesApi.of(features, built);
  }

  /// The kinds of all Kubernetes versions, in discovery order. Every server has all of them, and
  /// hides those that it does not serve. [BetaVersions] has the beta versions of stable kinds. The
  /// preferred version of a group comes first. A kind takes the features only if its definition
  /// depends on them.
  private static List<KindBuilder> kinds(KubernetesFeatures features) {
    return List.of(
        // v1
        BindingKind.definition(),
        ComponentStatusKind.definition(features),
        ConfigMapKind.definition(),
        EndpointsKind.definition(),
        EventKind.coreV1(),
        LimitRangeKind.definition(),
        NamespaceKind.definition(),
        NodeKind.definition(features),
        PersistentVolumeClaimKind.definition(features),
        PersistentVolumeKind.definition(),
        PodKind.definition(features),
        PodTemplateKind.definition(),
        ReplicationControllerKind.definition(features),
        ResourceQuotaKind.definition(features),
        SecretKind.definition(),
        ServiceAccountKind.definition(features),
        ServiceKind.definition(features),
        // apiregistration.k8s.io/v1
        ApiServiceKind.definition(),
        // apps/v1
        ControllerRevisionKind.definition(),
        DaemonSetKind.definition(),
        DeploymentKind.definition(),
        ReplicaSetKind.definition(),
        StatefulSetKind.definition(features),
        // events.k8s.io/v1
        EventKind.eventsV1(),
        // authentication.k8s.io/v1
        SelfSubjectReviewKind.definition(),
        TokenReviewKind.definition(),
        // authorization.k8s.io/v1
        LocalSubjectAccessReviewKind.definition(features),
        SelfSubjectAccessReviewKind.definition(features),
        SelfSubjectRulesReviewKind.definition(),
        SubjectAccessReviewKind.definition(features),
        // autoscaling/v2
        HorizontalPodAutoscalerKind.v2(features),
        // autoscaling/v1
        HorizontalPodAutoscalerKind.v1(features),
        // batch/v1
        CronJobKind.definition(),
        JobKind.definition(features),
        // certificates.k8s.io/v1
        CertificateSigningRequestKind.definition(),
        ClusterTrustBundleKind.definition(features),
        PodCertificateRequestKind.definition(features),
        // networking.k8s.io/v1
        IngressClassKind.definition(features),
        IngressKind.definition(),
        IpAddressKind.definition(),
        NetworkPolicyKind.definition(features),
        ServiceCidrKind.definition(features),
        // policy/v1
        PodDisruptionBudgetKind.definition(features),
        // rbac.authorization.k8s.io/v1
        ClusterRoleBindingKind.definition(features),
        ClusterRoleKind.definition(features),
        RoleBindingKind.definition(features),
        RoleKind.definition(features),
        // storage.k8s.io/v1
        CsiDriverKind.definition(features),
        CsiNodeKind.definition(features),
        CsiStorageCapacityKind.definition(),
        StorageClassKind.definition(features),
        VolumeAttachmentKind.definition(features),
        VolumeAttributesClassKind.definition(features),
        // admissionregistration.k8s.io/v1
        MutatingAdmissionPolicyKind.definition(),
        PolicyBindingKind.mutating(),
        WebhookConfigurationKind.mutating(),
        ValidatingAdmissionPolicyKind.definition(),
        PolicyBindingKind.validating(),
        WebhookConfigurationKind.validating(),
        // apiextensions.k8s.io/v1
        CustomResourceDefinitionKind.definition(features),
        // scheduling.k8s.io/v1
        PriorityClassKind.definition(),
        // scheduling.k8s.io/v1beta1
        PodGroupKind.definition(),
        WorkloadKind.definition(),
        // coordination.k8s.io/v1
        LeaseKind.definition(),
        // node.k8s.io/v1
        RuntimeClassKind.definition(),
        // discovery.k8s.io/v1
        EndpointSliceKind.definition(),
        // resource.k8s.io/v1
        DeviceClassKind.definition(features),
        DeviceTaintRuleKind.definition(),
        ResourceClaimKind.definition(features),
        ResourceClaimTemplateKind.definition(features),
        ResourceSliceKind.definition(features),
        // flowcontrol.apiserver.k8s.io/v1
        FlowSchemaKind.definition(),
        PriorityLevelConfigurationKind.definition(),
        // storagemigration.k8s.io/v1
        StorageVersionMigrationKind.definition());
  }
}
