package io.binnacle.authz.node;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.authz.cache.AuthorizerWatches;
import io.binnacle.authz.cache.ObjectMirror;
import io.binnacle.authz.node.RelatedObject.Kind;
import io.binnacle.spi.Lifecycle;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.AccessRequest.ResourceAccess;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.authorization.Decision;
import io.binnacle.spi.authorization.RuleSet;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.UserInfo;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Allows a kubelet to read the objects that the pods on its node use, and to write the objects of
/// its node, as upstream's Node authorizer does. The admission plugin NodeRestriction checks the
/// content of writes, such as the node of a new mirror pod. Thread-safe.
public final class NodeAuthorizer implements Authorizer, Lifecycle {
  private static final String USER_PREFIX = "system:node:";
  private static final String NODES_GROUP = "system:nodes";
  private static final String LEASES_NAMESPACE = "kube-node-lease";
  private static final String NODE_NAME_FIELD = "spec.nodeName";
  private static final Decision ALLOW = new Decision.Allow("");
  private static final Set<String> READ_VERBS = Set.of("get", "list", "watch");
  private static final Set<String> OWN_OBJECT_VERBS =
      Set.of("get", "create", "update", "patch", "delete");

  private final ObjectReader objects;
  private final KubernetesFeatures features;
  private final NodeRelations relations = new NodeRelations();
  private final AuthorizerWatches watches = new AuthorizerWatches("Node");

  public NodeAuthorizer(ObjectReader objects, KubernetesFeatures features) {
    this.features = features;
    this.objects = objects;
  }

  @Override
  public void start() throws SpiException {
    follow("", "pods", relations.mirrorOf(Kind.POD));
    follow("", "persistentvolumes", relations.mirrorOfVolumes());
    follow("storage.k8s.io", "volumeattachments", relations.mirrorOf(Kind.ATTACHMENT));
    follow("resource.k8s.io", "resourceslices", relations.mirrorOf(Kind.RESOURCE_SLICE));
    follow(
        "certificates.k8s.io",
        "podcertificaterequests",
        relations.mirrorOf(Kind.POD_CERTIFICATE_REQUEST));
  }

  private void follow(String group, String name, ObjectMirror mirror) throws SpiException {
    GroupVersionResource resource = new GroupVersionResource(group, "v1", name);
    if (features.servesAnyVersionOf(resource)) {
      watches.add(objects.follow(resource, mirror));
    }
  }

  @Override
  public void close() {
    watches.close();
  }

  /// The node of a kubelet; empty for other users.
  private static Optional<String> nodeOf(UserInfo user) {
    return user.name().startsWith(USER_PREFIX) && user.inGroup(NODES_GROUP)
        ? Optional.of(user.name().substring(USER_PREFIX.length()))
        : Optional.empty();
  }

  @Override
  public RuleSet rulesFor(UserInfo user, String namespace) {
    return nodeOf(user).isPresent()
        ? RuleSet.incomplete("node authorizer does not support user rule resolution")
        : new RuleSet(List.of(), List.of(), /* complete= */ true, "");
  }

  @Override
  public Decision authorize(AccessRequest request) throws SpiException {
    Optional<String> node = nodeOf(request.user());
    if (node.isEmpty()) {
      return Decision.noOpinion();
    }
    if (node.get().isEmpty()) {
      return noOpinion("unknown node for user \"" + request.user().name() + "\"");
    }
    return request instanceof ResourceAccess access
        ? watches.decide(() -> authorize(node.get(), access))
        : Decision.noOpinion();
  }

  private static Decision noOpinion(String reason) {
    return new Decision.NoOpinion(reason);
  }

  private Decision authorize(String node, ResourceAccess access) {
    if (access.resource().indexOf('.') >= 0) {
      // Below, a dot joins resource and group, so this could pass for a resource of another group.
      return Decision.noOpinion();
    }
    return switch (new GroupVersionResource(access.group(), "", access.resource())
        .qualifiedResource()) {
      case "secrets" -> allowRead(Kind.SECRET, node, access);
      case "configmaps" -> allowRead(Kind.CONFIG_MAP, node, access);
      case "persistentvolumeclaims" ->
          access.subresource().equals("status")
              ? allowStatusUpdate(node, access)
              : allowGet(Kind.CLAIM, node, access);
      case "persistentvolumes" -> allowGet(Kind.VOLUME, node, access);
      case "resourceclaims.resource.k8s.io" -> allowGet(Kind.RESOURCE_CLAIM, node, access);
      case "volumeattachments.storage.k8s.io" -> allowGet(Kind.ATTACHMENT, node, access);
      case "serviceaccounts" -> serviceAccount(node, access);
      case "leases.coordination.k8s.io" -> lease(node, access);
      case "csinodes.storage.k8s.io" -> csiNode(node, access);
      case "resourceslices.resource.k8s.io" -> resourceSlice(node, access);
      case "podcertificaterequests.certificates.k8s.io" ->
          FeatureGate.POD_CERTIFICATE_REQUEST.isEnabledIn(features)
              ? podCertificateRequest(node, access)
              : Decision.noOpinion();
      case "clustertrustbundles.certificates.k8s.io" ->
          FeatureGate.CLUSTER_TRUST_BUNDLE.isEnabledIn(features)
                  && access.subresource().isEmpty()
                  && READ_VERBS.contains(access.verb())
              ? ALLOW
              : Decision.noOpinion();
      case "nodes" -> node(node, access);
      case "pods" -> pod(node, access);
      default -> NodeRules.allows(access, features.version()) ? ALLOW : Decision.noOpinion();
    };
  }

  /// Allows to get, list and watch a single object that is related to the node.
  private Decision allowRead(Kind kind, String node, ResourceAccess access) {
    if (!READ_VERBS.contains(access.verb())) {
      return noOpinion("can only read resources of this type");
    }
    if (!access.subresource().isEmpty()) {
      return noOpinion("cannot read subresource");
    }
    if (access.namespace().isEmpty()) {
      return noOpinion("can only read namespaced object of this type");
    }
    return allowIfRelated(kind, node, access);
  }

  private Decision allowGet(Kind kind, String node, ResourceAccess access) {
    if (!access.verb().equals("get")) {
      return noOpinion("can only get individual resources of this type");
    }
    if (!access.subresource().isEmpty()) {
      return noOpinion("cannot get subresource");
    }
    return allowIfRelated(kind, node, access);
  }

  private Decision allowStatusUpdate(String node, ResourceAccess access) {
    return access.verb().equals("update") || access.verb().equals("patch")
        ? allowIfRelated(Kind.CLAIM, node, access)
        : noOpinion("can only get/update/patch this type");
  }

  private Decision allowIfRelated(Kind kind, String node, ResourceAccess access) {
    if (access.name().isEmpty()) {
      return noOpinion("No Object name found");
    }
    RelatedObject object = new RelatedObject(kind, access.namespace(), access.name());
    return relations.contains(object, node)
        ? ALLOW
        : noOpinion("no relationship found between node '" + node + "' and this object");
  }

  private Decision serviceAccount(String node, ResourceAccess access) {
    if (access.verb().equals("get") && access.subresource().isEmpty()) {
      return allowRead(Kind.SERVICE_ACCOUNT, node, access);
    }
    if (!access.verb().equals("create") || access.name().isEmpty()) {
      return noOpinion("can only create tokens for individual service accounts");
    }
    if (!access.subresource().equals("token")) {
      return noOpinion("can only create token subresource of serviceaccount");
    }
    return allowIfRelated(Kind.SERVICE_ACCOUNT, node, access);
  }

  /// Returns whether an object has the name of the node. Admission checks this for new objects.
  private static boolean isNamedLikeNode(String node, ResourceAccess access) {
    return access.verb().equals("create") || access.name().equals(node);
  }

  private static Decision lease(String node, ResourceAccess access) {
    if (!OWN_OBJECT_VERBS.contains(access.verb())) {
      return noOpinion("can only get, create, update, patch, or delete a node lease");
    }
    if (!access.namespace().equals(LEASES_NAMESPACE)) {
      return noOpinion(
          "can only access leases in the \"" + LEASES_NAMESPACE + "\" system namespace");
    }
    return isNamedLikeNode(node, access)
        ? ALLOW
        : noOpinion("can only access node lease with the same name as the requesting node");
  }

  private Decision csiNode(String node, ResourceAccess access) {
    if (VersionChange.CSI_NODE_STATUS.isIn(features) && !access.subresource().isEmpty()) {
      // Binnacle cannot enable the gate CSIVolumeHealth.
      return noOpinion(
          access.subresource().equals("status")
              ? "CSINode status access requires CSIVolumeHealth feature"
              : "cannot authorize CSINode subresources");
    }
    if (!OWN_OBJECT_VERBS.contains(access.verb())) {
      return noOpinion("can only get, create, update, patch, or delete a CSINode");
    }
    if (!access.subresource().isEmpty()) {
      return noOpinion("cannot authorize CSINode subresources");
    }
    return isNamedLikeNode(node, access)
        ? ALLOW
        : noOpinion("can only access CSINode with the same name as the requesting node");
  }

  private Decision resourceSlice(String node, ResourceAccess access) {
    if (!access.subresource().isEmpty()) {
      return noOpinion("cannot authorize ResourceSlice subresources");
    }
    return switch (access.verb()) {
      case "create" -> ALLOW;
      case "get", "update", "patch", "delete" -> allowIfRelated(Kind.RESOURCE_SLICE, node, access);
      case "watch", "list", "deletecollection" ->
          access.selectors().requireField(NODE_NAME_FIELD, node)
              ? ALLOW
              : noOpinion(
                  "can only list/watch/deletecollection resourceslices with nodeName field"
                      + " selector");
      default ->
          noOpinion(
              "only the following verbs are allowed for a ResourceSlice: get, watch, list, create,"
                  + " update, patch, delete, deletecollection");
    };
  }

  /// A node may create requests, whose content admission checks, and read its own. It may never
  /// write the status, or it could issue its own certificates.
  private Decision podCertificateRequest(String node, ResourceAccess access) {
    if (!access.subresource().isEmpty()) {
      return noOpinion("nodes may not access the status subresource of PodCertificateRequests");
    }
    return switch (access.verb()) {
      case "create" -> ALLOW;
      case "get" -> allowIfRelated(Kind.POD_CERTIFICATE_REQUEST, node, access);
      case "list", "watch" ->
          access.selectors().requireField(NODE_NAME_FIELD, node)
              ? ALLOW
              : noOpinion(
                  "can only list/watch podcertificaterequests with nodeName field selector");
      default -> noOpinion("nodes may not " + access.verb() + " podcertificaterequests");
    };
  }

  private static Decision node(String node, ResourceAccess access) {
    return switch (access.subresource() + " " + access.verb()) {
      case " create", " update", " patch", "status update", "status patch" -> ALLOW;
      case " get", " list", " watch" -> {
        if (access.name().equals(node)) {
          yield ALLOW;
        }
        String target = access.name().isEmpty() ? "all nodes" : "'" + access.name() + "'";
        yield noOpinion("node '" + node + "' cannot read " + target + ", only its own Node object");
      }
      default -> Decision.noOpinion();
    };
  }

  private Decision pod(String node, ResourceAccess access) {
    return switch (access.subresource() + " " + access.verb()) {
      case " get" -> allowIfRelated(Kind.POD, node, access);
      case " list", " watch" -> {
        if (access.selectors().requireField(NODE_NAME_FIELD, node)) {
          yield ALLOW;
        }
        yield access.name().isEmpty()
            ? noOpinion("can only list/watch pods with spec.nodeName field selector")
            : allowIfRelated(Kind.POD, node, access);
      }
      case " create", " delete", "status update", "status patch", "eviction create" -> ALLOW;
      default -> Decision.noOpinion();
    };
  }
}
