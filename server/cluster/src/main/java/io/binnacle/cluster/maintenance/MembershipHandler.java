package io.binnacle.cluster.maintenance;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.httpserver.Route;
import io.binnacle.httpserver.Router;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.storage.Membership;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import java.util.stream.Stream;

/// Handles `/binnacle/members`, which lists the members, and the paths below it, which promote a
/// member, transfer leadership to it or remove it. Thread-safe.
public final class MembershipHandler {

  private final StorageBackend storage;

  public MembershipHandler(StorageBackend storage) {
    this.storage = storage;
  }

  public PathHandler routes() {
    return new Router(
        Route.get(MemberList.PATH, _ -> JsonResponses.of(MemberList.of(membership()))),
        Route.delete(MemberList.PATH + "/{name}", call -> remove(call.parameter("name"))),
        Route.post(MemberList.PATH + "/{name}/promote", call -> promote(call.parameter("name"))),
        Route.post(MemberList.PATH + "/{name}/lead", call -> lead(call.parameter("name"))));
  }

  private Response remove(String name) throws StorageException {
    membershipWith(name).remove(name);
    return JsonResponses.success();
  }

  private Response promote(String name) throws StorageException {
    membershipWith(name).promote(name);
    return JsonResponses.success();
  }

  private Response lead(String name) throws StorageException {
    membershipWith(name).moveLeadership(name);
    return JsonResponses.success();
  }

  private Membership membership() {
    return storage
        .membership()
        .orElseThrow(() -> notFound("the store has no members: it is not replicated"));
  }

  /// The membership; fails with 404 when it has no member of this name.
  private Membership membershipWith(String name) throws StorageException {
    Membership membership = membership();
    if (Stream.concat(membership.joining().stream(), membership.members().stream())
        .noneMatch(member -> member.id().equals(name))) {
      throw notFound("there is no member \"" + name + "\"");
    }
    return membership;
  }

  private static ApiException notFound(String message) {
    return new ApiException(Status.failure(404, "NotFound", message));
  }
}
