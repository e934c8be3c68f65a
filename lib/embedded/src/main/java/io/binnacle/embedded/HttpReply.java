package io.binnacle.embedded;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;

/// The response to an [HttpCall]. Closing it ends a watch.
///
/// @param headers names in lower case
/// @param body the body, which can be read while it is produced; for a watch it goes on until the
///   watch ends
public record HttpReply(int status, Map<String, List<String>> headers, InputStream body)
    implements AutoCloseable {
  @Override
  public void close() throws IOException {
    body.close();
  }
}
