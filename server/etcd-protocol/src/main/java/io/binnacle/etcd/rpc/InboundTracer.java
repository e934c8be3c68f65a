package io.binnacle.etcd.rpc;

import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import java.util.function.LongConsumer;

/// Reports the bytes of a gRPC request as they arrive. gRPC buffers them until the message is
/// complete, which a client can delay for as long as it likes.
final class InboundTracer extends ServerStreamTracer {
  private static final Context.Key<InboundTracer> OF_CALL = Context.key("inbound bytes");

  static final Factory FACTORY =
      new Factory() {
        @Override
        public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
          return new InboundTracer();
        }
      };

  private volatile LongConsumer listener = _ -> {};

  /// Sets the listener of the call that is starting on this thread, unless it is the gateway's.
  static void listen(LongConsumer listener) {
    InboundTracer tracer = OF_CALL.get();
    if (tracer != null) {
      tracer.listener = listener;
    }
  }

  @Override
  public Context filterContext(Context context) {
    return context.withValue(OF_CALL, this);
  }

  @Override
  public void inboundWireSize(long bytes) {
    listener.accept(bytes);
  }
}
