package io.binnacle.cluster.join;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.json.Json;
import java.util.List;
import java.util.regex.Pattern;

/// The request of a server that wants to join.
///
/// @param token a bootstrap token
/// @param name the server's name
/// @param peerAddress the address for other members, `host:port`
/// @param serverKey a secret of the server, by which it is recognized when it repeats the request
/// @param storeOnly whether the server runs without the Kubernetes API
/// @param features the ids of the features that the server's release knows
record JoinRequest(
    String token,
    String name,
    String peerAddress,
    @JsonProperty("nodeKey") String serverKey,
    boolean storeOnly,
    List<String> features) {
  private static final Pattern ADDRESS =
      Pattern.compile("([a-zA-Z0-9_.-]+|\\[[0-9a-fA-F:.]+]):[1-9][0-9]{0,4}");

  static JoinRequest read(byte[] body) {
    try {
      return Json.read(body, JoinRequest.class);
    } catch (MalformedException e) {
      throw ApiErrors.badRequest(
          "the body must be an object with token, name and peerAddress: " + e.getMessage());
    }
  }

  void check() {
    if (!MemberName.isWellFormed(name)) {
      throw ApiErrors.badRequest("name: " + MemberName.RULE);
    }
    if (!ADDRESS.matcher(peerAddress).matches()) {
      throw ApiErrors.badRequest("peerAddress: must be HOST:PORT");
    }
  }

  /// Omits the token and the key, so that they are not logged.
  @Override
  public String toString() {
    return "JoinRequest[" + name + " at " + peerAddress + "]";
  }
}
