package io.binnacle.admission;

import io.binnacle.admission.antiaffinity.HardAntiAffinityTopology;
import io.binnacle.admission.certificate.CertificateApproval;
import io.binnacle.admission.certificate.CertificateSigning;
import io.binnacle.admission.certificate.CertificateSubjectRestriction;
import io.binnacle.admission.certificate.ClusterTrustBundleAttest;
import io.binnacle.admission.claimresize.PersistentVolumeClaimResize;
import io.binnacle.admission.declaredfeature.NodeDeclaredFeatureValidator;
import io.binnacle.admission.eventrate.EventRateLimit;
import io.binnacle.admission.eventrate.EventRateSettings;
import io.binnacle.admission.extendedresource.ExtendedResourceToleration;
import io.binnacle.admission.externalip.DenyServiceExternalIps;
import io.binnacle.admission.featuregate.InactiveAdmission;
import io.binnacle.admission.imagepolicy.ImagePolicySettings;
import io.binnacle.admission.imagepolicy.ImagePolicyWebhook;
import io.binnacle.admission.imagepull.AlwaysPullImages;
import io.binnacle.admission.ingressclass.DefaultIngressClass;
import io.binnacle.admission.limitrange.LimitRanger;
import io.binnacle.admission.namespace.NamespaceAutoProvision;
import io.binnacle.admission.namespace.NamespaceExists;
import io.binnacle.admission.namespace.NamespaceLifecycle;
import io.binnacle.admission.node.NodeRestriction;
import io.binnacle.admission.nodeselector.PodNodeSelectorSettings;
import io.binnacle.admission.owner.OwnerReferencePermissions;
import io.binnacle.admission.podresize.PodResizeValidator;
import io.binnacle.admission.podsecurity.PodSecurityAdmission;
import io.binnacle.admission.podsecurity.PodSecuritySettings;
import io.binnacle.admission.priority.PriorityAdmission;
import io.binnacle.admission.protection.PodGroupProtection;
import io.binnacle.admission.protection.StorageObjectInUseProtection;
import io.binnacle.admission.quota.ResourceQuotaAdmission;
import io.binnacle.admission.quota.ResourceQuotaSettings;
import io.binnacle.admission.runtimeclass.RuntimeClassAdmission;
import io.binnacle.admission.serviceaccount.ServiceAccountAdmission;
import io.binnacle.admission.storageclass.DefaultStorageClass;
import io.binnacle.admission.taint.TaintNodesByCondition;
import io.binnacle.admission.toleration.DefaultTolerationSeconds;
import io.binnacle.admission.toleration.DefaultTolerationSettings;
import io.binnacle.admission.tolerationrestriction.PodTolerationRestriction;
import io.binnacle.admission.tolerationrestriction.PodTolerationRestrictionSettings;
import io.binnacle.admission.topology.PodTopologyLabels;
import io.binnacle.admission.unconditional.AlwaysAdmit;
import io.binnacle.admission.unconditional.AlwaysDeny;
import io.binnacle.admission.webhook.MutatingAdmissionWebhook;
import io.binnacle.admission.webhook.ValidatingAdmissionWebhook;
import io.binnacle.admission.webhook.WebhookSettings;
import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.admission.AdmissionFactory;
import io.binnacle.spi.admission.AdmissionPlugin;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedReader;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/// Lists the admission plugins, in the order in which kube-apiserver calls them.
public final class BuiltInAdmissionPlugin implements Plugin {
  /// An empty configuration.
  public record NoSettings() {}

  @Override
  public List<AdmissionFactory<?>> admission() {
    return List.of(
        of("always-admit", 10, _ -> new AlwaysAdmit()),
        of(
            "namespace-auto-provision",
            50,
            context -> new NamespaceAutoProvision(new TypedClient(context.client()))),
        reading("namespace-lifecycle", 100, NamespaceLifecycle::new),
        reading("namespace-exists", 150, NamespaceExists::new),
        of("limit-pod-hard-anti-affinity-topology", 160, _ -> new HardAntiAffinityTopology()),
        of(
            "limit-ranger",
            200,
            context ->
                new LimitRanger(new TypedReader(context.objects()), context.kubernetesFeatures())),
        of("service-account", 300, ServiceAccountAdmission::of),
        of(
            "node-restriction",
            400,
            context ->
                new NodeRestriction(
                    new TypedReader(context.objects()),
                    context.authorizer(),
                    context.kubernetesFeatures())),
        of("taint-nodes-by-condition", 500, _ -> new TaintNodesByCondition()),
        of("always-pull-images", 550, _ -> new AlwaysPullImages()),
        new Factory<>(
            "image-policy-webhook", 600, ImagePolicySettings.class, ImagePolicyWebhook::of),
        new Factory<>("pod-security", 700, PodSecuritySettings.class, PodSecurityAdmission::new),
        new Factory<>(
            "pod-node-selector",
            750,
            PodNodeSelectorSettings.class,
            (settings, _) -> settings.plugin()),
        of(
            "priority",
            800,
            context ->
                new PriorityAdmission(
                    new TypedReader(context.objects()), context.kubernetesFeatures())),
        new Factory<>(
            "default-toleration-seconds",
            900,
            DefaultTolerationSettings.class,
            (settings, _) -> new DefaultTolerationSeconds(settings)),
        new Factory<>(
            "pod-toleration-restriction",
            950,
            PodTolerationRestrictionSettings.class,
            PodTolerationRestriction::new),
        new Factory<>(
            "event-rate-limit",
            1_000,
            EventRateSettings.class,
            (settings, context) -> new EventRateLimit(settings, context.ticker())),
        of("extended-resource-toleration", 1_050, _ -> new ExtendedResourceToleration()),
        reading("default-storage-class", 1_100, DefaultStorageClass::new),
        of("storage-object-in-use-protection", 1_200, _ -> new StorageObjectInUseProtection()),
        of(
            "pod-group-protection",
            1_250,
            context -> new PodGroupProtection(context.kubernetesFeatures())),
        of(
            "owner-references-permission-enforcement",
            1_300,
            context -> new OwnerReferencePermissions(context.authorizer())),
        reading("persistent-volume-claim-resize", 1_400, PersistentVolumeClaimResize::new),
        of(
            "runtime-class",
            1_500,
            context ->
                new RuntimeClassAdmission(
                    new TypedReader(context.objects()), context.kubernetesFeatures())),
        of("certificate-approval", 1_600, CertificateApproval::of),
        of("certificate-signing", 1_700, CertificateSigning::of),
        of("cluster-trust-bundle-attest", 1_800, ClusterTrustBundleAttest::of),
        of("certificate-subject-restriction", 1_900, _ -> new CertificateSubjectRestriction()),
        reading("default-ingress-class", 2_000, DefaultIngressClass::new),
        of("deny-service-external-ips", 2_100, _ -> new DenyServiceExternalIps()),
        readingIf(
            FeatureGate.POD_TOPOLOGY_LABELS_ADMISSION::isEnabledIn,
            "pod-topology-labels",
            2_200,
            PodTopologyLabels::new),
        inactive("pod-group-workload-exists", 2_300),
        readingIf(
            FeatureGate.NODE_DECLARED_FEATURES::isEnabledIn,
            "node-declared-feature-validator",
            2_400,
            NodeDeclaredFeatureValidator::new),
        inactive("job-validation", 2_500),
        readingIf(
            VersionChange.POD_RESIZE_ADMISSION::isIn,
            "pod-resize-validator",
            2_600,
            PodResizeValidator::new),
        // After the plugins that set defaults, so that webhooks receive complete objects.
        new Factory<>(
            "mutating-admission-webhook",
            6_200,
            WebhookSettings.class,
            MutatingAdmissionWebhook::new),
        new Factory<>(
            "validating-admission-webhook",
            6_400,
            WebhookSettings.class,
            ValidatingAdmissionWebhook::new),
        // So late that no usage is added for a request that another plugin denies.
        new Factory<>(
            "resource-quota", 9_000, ResourceQuotaSettings.class, ResourceQuotaAdmission::of),
        of("always-deny", 9_100, _ -> new AlwaysDeny()));
  }

  private static AdmissionFactory<?> of(
      String name, int order, Function<PluginContext, AdmissionPlugin> constructor) {
    return new Factory<>(name, order, NoSettings.class, (_, context) -> constructor.apply(context));
  }

  private static AdmissionFactory<?> reading(
      String name, int order, Function<TypedReader, AdmissionPlugin> constructor) {
    return of(name, order, context -> constructor.apply(new TypedReader(context.objects())));
  }

  /// Returns a plugin that does nothing in a control plane that lacks its feature.
  private static AdmissionFactory<?> readingIf(
      Predicate<KubernetesFeatures> isActive,
      String name,
      int order,
      Function<TypedReader, AdmissionPlugin> constructor) {
    return of(
        name,
        order,
        context ->
            isActive.test(context.kubernetesFeatures())
                ? constructor.apply(new TypedReader(context.objects()))
                : new InactiveAdmission());
  }

  /// Returns a plugin that kube-apiserver enables by default, but that does nothing while its
  /// feature gate is disabled. It exists so that flags can name it.
  private static AdmissionFactory<?> inactive(String name, int order) {
    return of(name, order, _ -> new InactiveAdmission());
  }

  private record Factory<C extends Record>(
      String name,
      int order,
      Class<C> configType,
      BiFunction<C, PluginContext, AdmissionPlugin> constructor)
      implements AdmissionFactory<C> {
    @Override
    public AdmissionPlugin create(C settings, PluginContext context) {
      return constructor.apply(settings, context);
    }
  }
}
