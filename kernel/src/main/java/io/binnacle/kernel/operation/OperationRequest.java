package io.binnacle.kernel.operation;

import io.binnacle.kernel.audit.AuditTrail;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.RequestBody;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.storage.Deadline;
import java.time.Duration;

/// An authorized request for a resource. Immutable, except for the body, which is read once, and
/// the warnings, which are collected. Only the request pipeline creates one, so that no request
/// skips audit, flow control or authorization.
///
/// @param verb the verb. A `GET` of a collection with `watch` in its query, or below `/watch/`, is
///   WATCH; a `GET` with a name in its path is GET
/// @param resource the resource in the path; the dispatcher responds 404 or 405 if it is not served
/// @param subresource e.g. `status`; empty for the resource itself
/// @param subpath the path after the subresource, e.g. `a/b` of `.../proxy/a/b`; usually empty
/// @param inNamespace whether the path is `namespaces/NAMESPACE/RESOURCE...`, which only namespaced
///   resources have; false for the path of a Namespace itself
/// @param namespace the namespace that the request is authorized in; empty when the path names
///   none. For a Namespace itself: its name
/// @param name the name in the path (not one taken from a field selector); empty for collections
/// @param user the user, after impersonation
/// @param requester the user before impersonation
/// @param query the decoded parameters
/// @param headers the headers
/// @param body the body
/// @param deadline when the caller stops waiting; watches have their own timeout
/// @param warnings collects warnings for the client
/// @param audit records the request in the audit log
/// @param raw the original request, for proxying
public record OperationRequest(
    Verb verb,
    GroupVersionResource resource,
    String subresource,
    String subpath,
    boolean inNamespace,
    String namespace,
    String name,
    UserInfo user,
    UserInfo requester,
    Query query,
    Headers headers,
    RequestBody body,
    Deadline deadline,
    Warnings warnings,
    AuditTrail audit,
    RawRequest raw) {

  /// The subresource of requests for the resource itself.
  public static final String NO_SUBRESOURCE = "";

  /// The same request with another body.
  public OperationRequest withBody(RequestBody newBody) {
    return with(newBody, deadline);
  }

  /// The same request with at most this much time left.
  public OperationRequest limitedTo(Duration time) {
    return deadline.remaining().compareTo(time) <= 0 ? this : with(body, Deadline.after(time));
  }

  private OperationRequest with(RequestBody newBody, Deadline newDeadline) {
    return new OperationRequest(
        verb,
        resource,
        subresource,
        subpath,
        inNamespace,
        namespace,
        name,
        user,
        requester,
        query,
        headers,
        newBody,
        newDeadline,
        warnings,
        audit,
        raw);
  }
}
