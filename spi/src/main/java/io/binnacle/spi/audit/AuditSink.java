package io.binnacle.spi.audit;

import io.binnacle.spi.Lifecycle;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;

/// Receives audit events. Called by one thread at a time, which serves no requests.
///
/// A sink that appends each event to a file, as a line of JSON:
///
/// ```java
/// public void write(List<ObjectValue> batch) throws SpiException {
///   try {
///     Files.write(file, batch.stream().map(ObjectValue::toJson).toList(), CREATE, APPEND);
///   } catch (IOException e) {
///     throw new SpiException(ErrorKind.UNAVAILABLE, "WRITE", file + ": cannot be written", e);
///   }
/// }
/// ```
public interface AuditSink extends Lifecycle {

  /// Writes events in order. When it returns, the events are stored or sent, depending on the sink.
  ///
  /// @param batch `audit.k8s.io/v1 Event` objects
  /// @throws SpiException when none of the batch was written; the server tries the batch again
  void write(List<ObjectValue> batch) throws SpiException;
}
