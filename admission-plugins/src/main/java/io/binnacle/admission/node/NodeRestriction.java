package io.binnacle.admission.node;

import static io.binnacle.admission.AdmissionRequests.object;
import static io.binnacle.admission.AdmissionRequests.oldObject;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.MutatingAdmission;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.views.certificates.v1.CertificateSigningRequest;
import io.binnacle.views.client.TypedReader;
import io.binnacle.views.resource.v1.ResourceSlice;
import io.binnacle.x509.Csr;
import java.security.cert.CertificateParsingException;
import java.util.Optional;
import java.util.Set;

/// The admission plugin NodeRestriction: limits the writes of a kubelet to the Node, Lease, CSINode
/// and ResourceSlices of its own node, and to the pods on it with their claims, tokens and
/// certificates. Thread-safe.
public final class NodeRestriction implements MutatingAdmission, ValidatingAdmission {
  private static final String USER_PREFIX = "system:node:";
  private static final String NODES_GROUP = "system:nodes";
  private static final String LEASES_NAMESPACE = "kube-node-lease";

  private static final Set<String> RESTRICTED_RESOURCES =
      Set.of(
          "pods",
          "nodes",
          "persistentvolumeclaims",
          "serviceaccounts",
          "leases.coordination.k8s.io",
          "csinodes.storage.k8s.io",
          "resourceslices.resource.k8s.io",
          "podcertificaterequests.certificates.k8s.io",
          "certificatesigningrequests.certificates.k8s.io");

  /// The signers whose certificates name a node.
  private static final Set<String> NODE_SIGNERS =
      Set.of("kubernetes.io/kubelet-serving", "kubernetes.io/kube-apiserver-client-kubelet");

  private final PodRestriction pods;
  private final TokenRestriction tokens;
  private final PodCertificateRestriction certificates;

  public NodeRestriction(TypedReader objects, Authorizer authorizer, KubernetesFeatures features) {
    this.pods = new PodRestriction(objects, features);
    this.tokens = new TokenRestriction(objects, authorizer, features);
    this.certificates = new PodCertificateRestriction(objects, authorizer, features);
  }

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return operation != Operation.CONNECT
        && RESTRICTED_RESOURCES.contains(resource.qualifiedResource());
  }

  /// Checks TokenRequests, and changes nothing. In the validating phase, a request without an
  /// audience already has the server's audiences, which no pod names. A pod's status is checked in
  /// both phases, since the later one does not see the fields that the server drops or restores.
  @Override
  public Mutation mutate(AdmissionRequest request) throws SpiException {
    return (isForToken(request) || isForPodStatus(request))
            && verdict(request) instanceof Verdict.Denied denied
        ? new Mutation.Denied(denied.status())
        : new Mutation.Unchanged();
  }

  @Override
  public Verdict validate(AdmissionRequest request) throws SpiException {
    return isForToken(request) ? Verdict.allowed() : verdict(request);
  }

  private static boolean isForToken(AdmissionRequest request) {
    return request.resource().qualifiedResource().equals("serviceaccounts")
        && request.subresource().equals("token");
  }

  private static boolean isForPodStatus(AdmissionRequest request) {
    return request.resource().qualifiedResource().equals("pods")
        && request.subresource().equals("status");
  }

  private Verdict verdict(AdmissionRequest request) throws SpiException {
    UserInfo user = request.user();
    if (!user.name().startsWith(USER_PREFIX) || !user.inGroup(NODES_GROUP)) {
      return Verdict.allowed();
    }
    try {
      String node = user.name().substring(USER_PREFIX.length());
      if (node.isEmpty()) {
        throw Refusal.of("could not determine node from user \"" + user.name() + "\"");
      }
      check(node, request);
      return Verdict.allowed();
    } catch (Refusal refusal) {
      return new Verdict.Denied(refusal.status(request));
    }
  }

  private void check(String node, AdmissionRequest request) throws Refusal, SpiException {
    switch (request.resource().qualifiedResource()) {
      case "pods" -> pods.check(node, request);
      case "nodes" -> NodeObjectRestriction.check(node, request);
      case "persistentvolumeclaims" -> ClaimStatusRestriction.check(node, request);
      case "serviceaccounts" -> tokens.check(node, request);
      case "leases.coordination.k8s.io" -> checkLease(node, request);
      case "csinodes.storage.k8s.io" -> checkCsiNode(node, request);
      case "resourceslices.resource.k8s.io" -> checkResourceSlice(node, request);
      case "podcertificaterequests.certificates.k8s.io" -> certificates.check(node, request);
      default -> checkCsr(node, request);
    }
  }

  private static void checkLease(String node, AdmissionRequest request) throws Refusal {
    if (!request.key().namespace().equals(LEASES_NAMESPACE)) {
      throw Refusal.of(
          "can only access leases in the \"" + LEASES_NAMESPACE + "\" system namespace");
    }
    checkName(node, request, "node lease");
  }

  private static void checkCsiNode(String node, AdmissionRequest request) throws Refusal {
    checkName(node, request, "CSINode");
    if (request.subresource().equals("status")) {
      // Binnacle cannot enable the gate CSIVolumeHealth.
      throw Refusal.of("CSIVolumeHealth feature gate is disabled");
    }
  }

  private static void checkName(String node, AdmissionRequest request, String description)
      throws Refusal {
    String name =
        request.operation() == Operation.CREATE ? object(request).name() : request.key().name();
    if (!name.equals(node)) {
      throw Refusal.of(
          "can only access " + description + " with the same name as the requesting node");
    }
  }

  /// Checks creations and deletions. The node authorizer checks updates, but does not see the
  /// content of new slices and of those that a deletecollection request deletes.
  private static void checkResourceSlice(String node, AdmissionRequest request) throws Refusal {
    if (request.operation() == Operation.UPDATE) {
      return;
    }
    boolean isCreation = request.operation() == Operation.CREATE;
    ResourceSlice slice =
        isCreation ? object(request, ResourceSlice.TYPE) : oldObject(request, ResourceSlice.TYPE);
    if (!slice.spec().nodeName().equals(Optional.of(node))) {
      throw Refusal.of(
          "can only "
              + (isCreation ? "create" : "delete")
              + " ResourceSlice with the same NodeName as the requesting node");
    }
  }

  private static void checkCsr(String node, AdmissionRequest request) throws Refusal {
    CertificateSigningRequest csr = object(request, CertificateSigningRequest.TYPE);
    if (request.operation() != Operation.CREATE
        || !NODE_SIGNERS.contains(csr.spec().signerName())) {
      return;
    }
    String commonName;
    try {
      commonName = Csr.of(csr.json()).subject().commonName();
    } catch (CertificateParsingException e) {
      throw Refusal.of("unable to parse csr: " + e.getMessage());
    }
    String expected = USER_PREFIX + node;
    if (!commonName.equals(expected)) {
      throw Refusal.of("can only create a node CSR with CN=" + expected);
    }
  }
}
