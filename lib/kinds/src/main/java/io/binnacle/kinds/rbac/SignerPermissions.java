package io.binnacle.kinds.rbac;

import io.binnacle.spi.authorization.AccessRequest.ResourceAccess;
import io.binnacle.spi.model.UserInfo;
import java.util.List;
import java.util.stream.Stream;

/// The permissions for the signers of certificates. Signers are not API objects; they exist only as
/// names in roles. Pure.
public final class SignerPermissions {
  private SignerPermissions() {}

  /// Returns the permissions of which a user needs one: for the signer itself, or for `DOMAIN/*`.
  ///
  /// @param verb `approve`, `sign` or `attest`
  public static List<ResourceAccess> anyOf(UserInfo user, String verb, String signer) {
    String subresource = "";
    String namespace = "";
    return Stream.of(signer, signer.split("/", 2)[0] + "/*")
        .map(
            name ->
                new ResourceAccess(
                    user,
                    verb,
                    "certificates.k8s.io",
                    "*",
                    "signers",
                    subresource,
                    namespace,
                    name))
        .toList();
  }
}
