package io.binnacle.kernel.exchange;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.Value;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.Optional;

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

  /// Like [#read()], but returns a body in memory, which can be read any number of times. The value
  /// of a client in this process is encoded only if the result is read.
  default RequestBody received() {
    byte[] bytes = read();
    return () -> bytes;
  }

  /// Returns what parsing a [#received] body as JSON would give, if that is at hand. Such a value
  /// is not deeply nested.
  default Optional<Value> parsed() {
    return Optional.empty();
  }

  /// The same body with a deadline for [#read()].
  default RequestBody withDeadline(Deadline deadline) {
    return this;
  }

  /// Returns the JSON of a value. An update then shares the unchanged parts of its object with the
  /// stored one, which makes comparing them cheap.
  static RequestBody json(Value value) {
    return new RequestBody() {
      @Override
      public byte[] read() {
        return JsonWriter.write(value);
      }

      @Override
      public RequestBody received() {
        return JsonReader.readsBackUnchanged(value)
            ? new ParsedBody(value)
            : RequestBody.super.received();
      }
    };
  }

  static RequestBody none() {
    return () -> new byte[0];
  }
}
