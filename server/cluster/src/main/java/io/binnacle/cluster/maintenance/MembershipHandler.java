package io.binnacle.cluster.maintenance;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.registry.StorageErrors;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.storage.Membership;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import java.util.List;
import java.util.Optional;

/// Handles `/binnacle/members`, which lists the members, and the paths below it, which promote a
/// member, transfer leadership to it or remove it. Thread-safe.
public final class MembershipHandler implements PathHandler {
  private static final String ROOT = "/binnacle/members";

  private final StorageBackend storage;

  public MembershipHandler(StorageBackend storage) {
    this.storage = storage;
  }

  @Override
  public Optional<Response> answer(RawRequest request) {
    String path = request.path();
    if (!path.equals(ROOT) && !path.startsWith(ROOT + "/")) {
      return Optional.empty();
    }
    List<String> segments = List.of(path.substring(ROOT.length()).split("/", -1));
    try {
      return switch (segments.size()) {
        case 1 -> Optional.of(list(request.method()));
        case 2 -> Optional.of(remove(request.method(), segments.get(1)));
        case 3 -> change(request.method(), segments.get(1), segments.get(2));
        default -> Optional.empty();
      };
    } catch (StorageException e) {
      throw StorageErrors.translate(e);
    }
  }

  private Response list(String method) throws StorageException {
    requireMethod(method, "GET");
    return JsonResponses.of(MemberList.of(membership()));
  }

  private Response remove(String method, String name) throws StorageException {
    requireMethod(method, "DELETE");
    membershipWith(name).remove(name);
    return JsonResponses.success();
  }

  private Optional<Response> change(String method, String name, String action)
      throws StorageException {
    switch (action) {
      case "promote" -> {
        requireMethod(method, "POST");
        membershipWith(name).promote(name);
      }
      case "lead" -> {
        requireMethod(method, "POST");
        membershipWith(name).moveLeadership(name);
      }
      default -> {
        return Optional.empty();
      }
    }
    return Optional.of(JsonResponses.success());
  }

  private static void requireMethod(String method, String expected) {
    if (!method.equals(expected)) {
      throw ApiErrors.methodNotAllowed();
    }
  }

  private Membership membership() {
    return storage
        .membership()
        .orElseThrow(() -> notFound("the store has no members: it is not replicated"));
  }

  /// The membership; fails with 404 when it has no member of this name.
  private Membership membershipWith(String name) throws StorageException {
    Membership membership = membership();
    if (membership.members().stream().noneMatch(member -> member.id().equals(name))) {
      throw notFound("there is no member \"" + name + "\"");
    }
    return membership;
  }

  private static ApiException notFound(String message) {
    return new ApiException(Status.failure(404, "NotFound", message));
  }
}
