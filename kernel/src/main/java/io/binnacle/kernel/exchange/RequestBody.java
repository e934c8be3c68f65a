package io.binnacle.kernel.exchange;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.spi.storage.Deadline;
import java.io.ByteArrayInputStream;
import java.io.InputStream;

/// The body of a request, read on demand. Confined to the request's thread.
@FunctionalInterface
public interface RequestBody {

  /// The whole body; empty when there is none.
  ///
  /// @throws io.binnacle.apimachinery.error.ApiException 413 when it exceeds the server's limit,
  ///   504 when the client does not send it in time
  byte[] read();

  /// Like [#read()], with a lower limit. The bytes that are read count, not `Content-Length`, which
  /// a chunked body can contradict.
  ///
  /// @throws io.binnacle.apimachinery.error.ApiException 413 when the body exceeds the limit
  default byte[] read(int limit) {
    byte[] body = read();
    if (body.length > limit) {
      throw ApiErrors.tooLarge("Request entity too large: limit is " + limit);
    }
    return body;
  }

  /// Returns the body as a stream, of any length; used instead of [#read()]. Empty when there is no
  /// body.
  default InputStream stream() {
    return new ByteArrayInputStream(read());
  }

  /// The same body with a deadline for [#read()].
  default RequestBody withDeadline(Deadline deadline) {
    return this;
  }

  static RequestBody none() {
    return () -> new byte[0];
  }
}
