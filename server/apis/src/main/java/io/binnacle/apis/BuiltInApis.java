package io.binnacle.apis;

import io.binnacle.apimachinery.builtin.BuiltInSchemas;
import io.binnacle.apis.admissionregistration.MutatingAdmissionPolicyBindingKind;
import io.binnacle.apis.admissionregistration.MutatingAdmissionPolicyKind;
import io.binnacle.apis.admissionregistration.MutatingWebhookConfigurationKind;
import io.binnacle.apis.admissionregistration.ValidatingAdmissionPolicyBindingKind;
import io.binnacle.apis.admissionregistration.ValidatingAdmissionPolicyKind;
import io.binnacle.apis.admissionregistration.ValidatingWebhookConfigurationKind;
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
import io.binnacle.apis.resource.ResourceClaimKind;
import io.binnacle.apis.resource.ResourceClaimTemplateKind;
import io.binnacle.apis.resource.ResourceSliceKind;
import io.binnacle.apis.scheduling.PriorityClassKind;
import io.binnacle.apis.storage.CsiDriverKind;
import io.binnacle.apis.storage.CsiNodeKind;
import io.binnacle.apis.storage.CsiStorageCapacityKind;
import io.binnacle.apis.storage.StorageClassKind;
import io.binnacle.apis.storage.VolumeAttachmentKind;
import io.binnacle.apis.storage.VolumeAttributesClassKind;
import io.binnacle.kernel.catalog.ResourceCatalog;
import java.util.List;

/// Registers the built-in kinds. A server does not read them here: it gets a [KubernetesApi] with
/// its options. Thread-safe.
public final class BuiltInApis {
  /// The generally available kinds of Kubernetes 1.36, in discovery order. The preferred version of
  /// a group comes first.
  private static final List<KindDefinition> KINDS =
      List.of(
          // v1
          BindingKind.DEFINITION,
          ComponentStatusKind.DEFINITION,
          ConfigMapKind.DEFINITION,
          EndpointsKind.DEFINITION,
          EventKind.CORE_V1,
          LimitRangeKind.DEFINITION,
          NamespaceKind.DEFINITION,
          NodeKind.DEFINITION,
          PersistentVolumeClaimKind.DEFINITION,
          PersistentVolumeKind.DEFINITION,
          PodKind.DEFINITION,
          PodTemplateKind.DEFINITION,
          ReplicationControllerKind.DEFINITION,
          ResourceQuotaKind.DEFINITION,
          SecretKind.DEFINITION,
          ServiceAccountKind.DEFINITION,
          ServiceKind.DEFINITION,
          // apiregistration.k8s.io/v1
          ApiServiceKind.DEFINITION,
          // apps/v1
          ControllerRevisionKind.DEFINITION,
          DaemonSetKind.DEFINITION,
          DeploymentKind.DEFINITION,
          ReplicaSetKind.DEFINITION,
          StatefulSetKind.DEFINITION,
          // events.k8s.io/v1
          EventKind.EVENTS_V1,
          // authentication.k8s.io/v1
          SelfSubjectReviewKind.DEFINITION,
          TokenReviewKind.DEFINITION,
          // authorization.k8s.io/v1
          LocalSubjectAccessReviewKind.DEFINITION,
          SelfSubjectAccessReviewKind.DEFINITION,
          SelfSubjectRulesReviewKind.DEFINITION,
          SubjectAccessReviewKind.DEFINITION,
          // autoscaling/v2
          HorizontalPodAutoscalerKind.V2,
          // autoscaling/v1
          HorizontalPodAutoscalerKind.V1,
          // batch/v1
          CronJobKind.DEFINITION,
          JobKind.DEFINITION,
          // certificates.k8s.io/v1
          CertificateSigningRequestKind.DEFINITION,
          // networking.k8s.io/v1
          IngressClassKind.DEFINITION,
          IngressKind.DEFINITION,
          IpAddressKind.DEFINITION,
          NetworkPolicyKind.DEFINITION,
          ServiceCidrKind.DEFINITION,
          // policy/v1
          PodDisruptionBudgetKind.DEFINITION,
          // rbac.authorization.k8s.io/v1
          ClusterRoleBindingKind.DEFINITION,
          ClusterRoleKind.DEFINITION,
          RoleBindingKind.DEFINITION,
          RoleKind.DEFINITION,
          // storage.k8s.io/v1
          CsiDriverKind.DEFINITION,
          CsiNodeKind.DEFINITION,
          CsiStorageCapacityKind.DEFINITION,
          StorageClassKind.DEFINITION,
          VolumeAttachmentKind.DEFINITION,
          VolumeAttributesClassKind.DEFINITION,
          // admissionregistration.k8s.io/v1
          MutatingAdmissionPolicyKind.DEFINITION,
          MutatingAdmissionPolicyBindingKind.DEFINITION,
          MutatingWebhookConfigurationKind.DEFINITION,
          ValidatingAdmissionPolicyKind.DEFINITION,
          ValidatingAdmissionPolicyBindingKind.DEFINITION,
          ValidatingWebhookConfigurationKind.DEFINITION,
          // apiextensions.k8s.io/v1
          CustomResourceDefinitionKind.DEFINITION,
          // scheduling.k8s.io/v1
          PriorityClassKind.DEFINITION,
          // coordination.k8s.io/v1
          LeaseKind.DEFINITION,
          // node.k8s.io/v1
          RuntimeClassKind.DEFINITION,
          // discovery.k8s.io/v1
          EndpointSliceKind.DEFINITION,
          // resource.k8s.io/v1
          DeviceClassKind.DEFINITION,
          ResourceClaimKind.DEFINITION,
          ResourceClaimTemplateKind.DEFINITION,
          ResourceSliceKind.DEFINITION,
          // flowcontrol.apiserver.k8s.io/v1
          FlowSchemaKind.DEFINITION,
          PriorityLevelConfigurationKind.DEFINITION);

  private static final KubernetesApi NEWEST =
      KubernetesApi.of(KubernetesApi.NEWEST_VERSION, KINDS, BuiltInSchemas.all());

  private BuiltInApis() {}

  public static KubernetesApi newest() {
    return NEWEST;
  }

  /// Returns the catalog of [#newest], for code that belongs to no server.
  public static ResourceCatalog catalog() {
    return NEWEST.catalog();
  }
}
