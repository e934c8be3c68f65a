package io.binnacle.apis.token;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The claims of a token, in the order of kube-apiserver.
///
/// @param account the service account
/// @param binding the objects that the token is bound to
/// @param audiences the audiences
/// @param issued the time of issue
/// @param seconds how long the token is valid
/// @param warnAfter the time after which using the token is reported as stale; set if the token is
///   valid for longer than requested
record TokenClaims(
    ObjectValue account,
    Binding binding,
    List<String> audiences,
    Instant issued,
    long seconds,
    Optional<Instant> warnAfter) {

  /// The objects that a token is bound to: it becomes invalid when they are deleted.
  ///
  /// @param pod the pod
  /// @param secret the secret
  /// @param node the node, or the node of the pod
  record Binding(
      Optional<ObjectValue> pod, Optional<ObjectValue> secret, Optional<ObjectValue> node) {
    static Binding none() {
      return new Binding(Optional.empty(), Optional.empty(), Optional.empty());
    }
  }

  ObjectValue toValue(String issuer, String id) {
    String namespace = account.text("metadata", "namespace").orElse("");
    String name = account.text("metadata", "name").orElse("");
    ObjectValue.Builder kubernetes = ObjectValue.builder().put("namespace", namespace);
    binding.node().ifPresent(node -> kubernetes.put("node", reference(node)));
    binding.pod().ifPresent(pod -> kubernetes.put("pod", reference(pod)));
    binding.secret().ifPresent(secret -> kubernetes.put("secret", reference(secret)));
    kubernetes.put("serviceaccount", reference(account));
    warnAfter.ifPresent(time -> kubernetes.put("warnafter", time.getEpochSecond()));
    return ObjectValue.builder()
        .put("aud", new ListValue(audiences.stream().<Value>map(TextValue::new).toList()))
        .put("exp", issued.getEpochSecond() + seconds)
        .put("iat", issued.getEpochSecond())
        .put("iss", issuer)
        .put("jti", id)
        .put("kubernetes.io", kubernetes.build())
        .put("nbf", issued.getEpochSecond())
        .put("sub", "system:serviceaccount:" + namespace + ":" + name)
        .build();
  }

  private static ObjectValue reference(ObjectValue object) {
    ObjectValue.Builder reference =
        ObjectValue.builder().put("name", object.text("metadata", "name").orElse(""));
    object.text("metadata", "uid").ifPresent(uid -> reference.put("uid", uid));
    return reference.build();
  }
}
