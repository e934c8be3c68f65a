package io.binnacle.apis.proxy;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.error.ServerResponseErrors;
import io.binnacle.spi.model.Status;
import java.util.Optional;

/// Translates HTTP errors of a kubelet that returns no Status.
public final class KubeletErrors {
  private KubeletErrors() {}

  /// @param text the body of the response
  public static ApiException of(int code, String resource, String name, String text) {
    Status error = ServerResponseErrors.of(code, "GET", text);
    return new ApiException(
        new Status(
            code,
            error.reason(),
            // Upstream has this blank after the bracket too.
            error.message() + " ( " + resource + " " + name + ")",
            Optional.of(Status.Details.of(name, "", resource))));
  }
}
