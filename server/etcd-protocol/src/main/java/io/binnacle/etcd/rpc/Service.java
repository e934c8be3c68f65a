package io.binnacle.etcd.rpc;

import com.google.protobuf.MessageLite;
import io.binnacle.etcd.keyspace.ClientIdentity;
import io.binnacle.etcd.message.EtcdException;
import io.binnacle.spi.storage.StorageException;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;

/// The methods of one gRPC service. Each call runs on a virtual thread of its own.
public final class Service {
  /// Answers a request.
  @FunctionalInterface
  public interface Unary<Q> {
    MessageLite handle(GrpcCall<Q> call, Q request) throws EtcdException, StorageException;
  }

  /// Answers a request, and needs nothing of its call but the caller.
  @FunctionalInterface
  public interface Simple<Q> {
    MessageLite handle(ClientIdentity caller, Q request) throws EtcdException, StorageException;
  }

  /// Answers a request by [GrpcCall#send].
  @FunctionalInterface
  public interface ServerStream<Q> {
    void handle(GrpcCall<Q> call, Q request) throws EtcdException, StorageException;
  }

  /// Takes requests by [GrpcCall#receive] and answers by [GrpcCall#send].
  @FunctionalInterface
  public interface Bidirectional<Q> {
    void handle(GrpcCall<Q> call) throws EtcdException, StorageException;
  }

  /// @param prototype an instance of the requests' type
  record Method<Q extends MessageLite>(
      String name, MethodDescriptor.MethodType type, Q prototype, Bidirectional<Q> handler) {}

  private final String name;
  private final List<Method<?>> methods = new ArrayList<>();

  /// @param name with its package, such as `etcdserverpb.KV`
  public Service(String name) {
    this.name = name;
  }

  String name() {
    return name;
  }

  List<Method<?>> methods() {
    return List.copyOf(methods);
  }

  public <Q extends MessageLite> Service unary(String method, Q prototype, Unary<Q> handler) {
    return add(
        method,
        MethodDescriptor.MethodType.UNARY,
        prototype,
        call -> call.sendAtOnce(handler.handle(call, onlyRequest(call))));
  }

  public <Q extends MessageLite> Service simple(String method, Q prototype, Simple<Q> handler) {
    return unary(method, prototype, (call, request) -> handler.handle(call.caller(), request));
  }

  public <Q extends MessageLite> Service serverStream(
      String method, Q prototype, ServerStream<Q> handler) {
    return add(
        method,
        MethodDescriptor.MethodType.SERVER_STREAMING,
        prototype,
        call -> handler.handle(call, onlyRequest(call)));
  }

  public <Q extends MessageLite> Service bidirectional(
      String method, Q prototype, Bidirectional<Q> handler) {
    return add(method, MethodDescriptor.MethodType.BIDI_STREAMING, prototype, handler);
  }

  private <Q extends MessageLite> Service add(
      String method, MethodDescriptor.MethodType type, Q prototype, Bidirectional<Q> handler) {
    methods.add(new Method<>(method, type, prototype, handler));
    return this;
  }

  private static <Q> Q onlyRequest(GrpcCall<Q> call) throws EtcdException {
    return call.receive()
        .orElseThrow(
            () -> new EtcdException(Status.INTERNAL.withDescription("no request was sent")));
  }
}
