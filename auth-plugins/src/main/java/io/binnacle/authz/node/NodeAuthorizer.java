package io.binnacle.authz.node;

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

/// Allows a kubelet to read the objects that the pods on its node use, and to write the objects of
/// its node: see [NodePermissions]. The admission plugin NodeRestriction checks the content of
/// writes, such as the node of a new mirror pod. Thread-safe.
public final class NodeAuthorizer implements Authorizer, Lifecycle {
  private static final String USER_PREFIX = "system:node:";
  private static final String NODES_GROUP = "system:nodes";

  private final ObjectReader objects;
  private final KubernetesFeatures features;
  private final NodeRelations relations = new NodeRelations();
  private final NodePermissions permissions;
  private final NodeRefusals refusals;
  private final AuthorizerWatches watches = new AuthorizerWatches("Node");

  public NodeAuthorizer(ObjectReader objects, KubernetesFeatures features) {
    this.features = features;
    this.objects = objects;
    this.permissions = new NodePermissions(features);
    this.refusals = new NodeRefusals(features);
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

  /// It never denies, so a failure cannot hide a denial.
  @Override
  public boolean failsClosed() {
    return false;
  }

  @Override
  public Decision authorize(AccessRequest request) throws SpiException {
    Optional<String> node = nodeOf(request.user());
    if (node.isEmpty()) {
      return Decision.noOpinion();
    }
    if (node.get().isEmpty()) {
      return new Decision.NoOpinion("unknown node for user \"" + request.user().name() + "\"");
    }
    return request instanceof ResourceAccess access
        ? watches.decide(() -> authorize(node.get(), access))
        : Decision.noOpinion();
  }

  private Decision authorize(String node, ResourceAccess access) {
    return permissions
        .conditionFor(access)
        .map(condition -> condition.check(new NodeRequest(node, access, relations)))
        .orElseGet(() -> refusals.explain(access));
  }
}
