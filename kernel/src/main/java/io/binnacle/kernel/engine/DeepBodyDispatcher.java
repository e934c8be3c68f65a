package io.binnacle.kernel.engine;

import io.binnacle.apimachinery.codec.LargeStackThread;
import io.binnacle.apimachinery.codec.NestingDepth;
import io.binnacle.kernel.exchange.RequestBody;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.operation.OperationDispatcher;
import io.binnacle.kernel.operation.OperationRequest;
import io.binnacle.kernel.trace.RequestTrace;
import io.binnacle.spi.storage.Deadline;
import java.io.InputStream;

/// Dispatches requests. If a body is nested too deeply for the stack of the request's thread, uses
/// a thread with a large stack: decoding, defaulting and validation are recursive. Thread-safe.
final class DeepBodyDispatcher implements OperationDispatcher {
  private final OperationDispatcher dispatcher;

  DeepBodyDispatcher(OperationDispatcher dispatcher) {
    this.dispatcher = dispatcher;
  }

  @Override
  public Response dispatch(OperationRequest request) {
    try {
      return dispatcher.dispatch(request.withBody(new LimitedBody(request.body())));
    } catch (DeepDocumentException deep) {
      // Nothing was done yet: an operation reads the body before it reads or writes objects.
      return LargeStackThread.run(() -> dispatcher.dispatch(request.withBody(() -> deep.document)));
    }
  }

  private static final class DeepDocumentException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /// It cannot be read a second time from the client.
    private final transient byte[] document;

    DeepDocumentException(byte[] document) {
      super("the document may be too deep for this thread's stack", null, false, false);
      this.document = document;
    }
  }

  /// Throws a [DeepDocumentException] instead of returning a body that may be nested too deeply.
  private record LimitedBody(RequestBody body) implements RequestBody {
    private static final String STEP = "read the body";

    @Override
    public byte[] read() {
      return checked(body.read());
    }

    @Override
    public RequestBody received() {
      RequestBody received = body.received();
      if (received.parsed().isPresent()) {
        RequestTrace.completed(STEP);
      } else {
        checked(received.read());
      }
      return received;
    }

    private static byte[] checked(byte[] read) {
      RequestTrace.completed(STEP);
      if (NestingDepth.mayBeDeep(read)) {
        throw new DeepDocumentException(read);
      }
      return read;
    }

    @Override
    public InputStream stream() {
      return body.stream();
    }

    @Override
    public RequestBody withDeadline(Deadline end) {
      return new LimitedBody(body.withDeadline(end));
    }
  }
}
