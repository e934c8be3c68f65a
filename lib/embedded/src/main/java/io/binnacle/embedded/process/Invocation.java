package io.binnacle.embedded.process;

import io.binnacle.embedded.HttpCall;
import java.io.Serializable;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

/// A call of a method of an object in the child process.
///
/// @param target the object's number; [#PROVIDER] for the provider
/// @param arguments serializable, an [HttpCall] as [Request]
record Invocation(long target, String method, List<Serializable> arguments)
    implements Serializable {
  static final long PROVIDER = 0;

  /// An [HttpCall] that can be serialized.
  @SuppressWarnings("ArrayRecordComponent") // A ByteBuffer is not serializable.
  record Request(String method, String path, Map<String, List<String>> headers, byte[] body)
      implements Serializable {
    static Request of(HttpCall call) {
      byte[] body = new byte[call.body().remaining()];
      call.body().get(body);
      return new Request(call.method(), call.target(), call.headers(), body);
    }

    HttpCall call() {
      return new HttpCall(method, path, headers, ByteBuffer.wrap(body));
    }
  }
}
