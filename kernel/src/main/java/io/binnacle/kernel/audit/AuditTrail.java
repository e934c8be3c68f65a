package io.binnacle.kernel.audit;

import io.binnacle.kernel.exchange.ClientConnection;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import java.util.function.Supplier;

/// Is told what happens to one request, and records of it what the audit policy wants. Thread-safe:
/// admission plugins add annotations from several threads.
public interface AuditTrail {
  /// For requests that are not recorded.
  AuditTrail NONE = new AuditTrail() {};

  /// Adds an annotation. The first value of a key stays, as upstream.
  default void annotate(String key, String value) {}

  /// Tells who makes the request, which decides with the policy whether and how it is recorded.
  ///
  /// @return false when the request must be refused, since it could not be recorded
  default boolean authenticated(UserInfo user) {
    return true;
  }

  /// Tells the user as whom the request is handled.
  ///
  /// @param constraint the verb of constrained impersonation that allowed it; empty for the verb
  ///   `impersonate`
  default void impersonated(UserInfo user, String constraint) {}

  /// Tells the object in the body.
  ///
  /// @param withDefaults returns it as it is recorded: with its defaults
  default void submitted(ObjectValue object, Supplier<ObjectValue> withDefaults) {}

  /// Tells the body of a patch, or of an apply.
  default void patched(byte[] body) {}

  /// Tells that the request failed with an unexpected error.
  default void panicked() {}

  /// Tells the response, and records the request when the response has been written.
  ///
  /// @param client the connection that gets the response
  /// @return the response to write
  default Response responded(Response response, ClientConnection client) {
    return response;
  }
}
