package io.binnacle.etcd.rpc;

import com.google.protobuf.Empty;
import com.google.protobuf.MessageLite;
import io.binnacle.etcd.keyspace.ClientIdentity;
import io.binnacle.etcd.message.EtcdError;
import io.binnacle.etcd.message.EtcdException;
import io.binnacle.spi.Meters;
import io.binnacle.spi.storage.StorageException;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.protobuf.lite.ProtoLiteUtils;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the calls of services: admits them, gives each a thread, and turns its failure into a
/// status. Thread-safe.
final class CallRunner {
  private static final Logger LOG = LoggerFactory.getLogger(CallRunner.class);

  /// The client of a connection.
  static final Attributes.Key<ClientIdentity> CALLER = Attributes.Key.create("caller");

  private static final Metadata.Key<String> TOKEN = header("token");
  private static final Metadata.Key<String> AUTHORIZATION = header("authorization");
  private static final Metadata.Key<String> REQUIRE_LEADER = header("hasleader");

  /// The metadata that calls read, which the gateway must pass on.
  static final List<String> METADATA_NAMES =
      List.of(TOKEN.name(), AUTHORIZATION.name(), REQUIRE_LEADER.name());

  /// The memory that the requests of running calls may take, and what a call counts besides.
  private static final long MAX_BYTES_IN_FLIGHT = 128 << 20;

  private static final int CALL_BYTES = 2 << 10;

  private final BooleanSupplier hasLeader;
  private final Meters meters;
  private final ThreadFactory threads = Thread.ofVirtual().name("etcd-call").factory();
  private final AtomicLong bytesInFlight = new AtomicLong();
  private final Set<GrpcCall<?>> streams = ConcurrentHashMap.newKeySet();

  CallRunner(BooleanSupplier hasLeader, Meters meters) {
    this.hasLeader = hasLeader;
    this.meters = meters;
    meters.gauge("streams", streams::size);
  }

  private static Metadata.Key<String> header(String name) {
    return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
  }

  ServerServiceDefinition define(Service service) {
    ServerServiceDefinition.Builder definition = ServerServiceDefinition.builder(service.name());
    service.methods().forEach(method -> add(definition, service.name(), method));
    return definition.build();
  }

  private <Q extends MessageLite> void add(
      ServerServiceDefinition.Builder definition, String service, Service.Method<Q> method) {
    MethodDescriptor<Q, MessageLite> descriptor =
        MethodDescriptor.newBuilder(
                ProtoLiteUtils.marshaller(method.prototype()),
                ProtoLiteUtils.<MessageLite>marshaller(Empty.getDefaultInstance()))
            .setType(method.type())
            .setFullMethodName(MethodDescriptor.generateFullMethodName(service, method.name()))
            .build();
    Map<Status.Code, Meters.Counter> counters = new ConcurrentHashMap<>();
    Consumer<Status.Code> count =
        code ->
            counters
                .computeIfAbsent(
                    code,
                    _ -> meters.counter("calls", "method", method.name(), "code", code.name()))
                .increment();
    definition.addMethod(
        descriptor,
        (call, headers) -> {
          Listener<Q> listener = new Listener<>(callOf(call, headers), method, count);
          call.request(1);
          if (!method.type().clientSendsOneMessage()) {
            listener.start(0);
          }
          return listener;
        });
  }

  private static <Q> GrpcCall<Q> callOf(ServerCall<Q, MessageLite> call, Metadata headers) {
    ClientIdentity caller = Objects.requireNonNull(call.getAttributes().get(CALLER));
    String token = headers.containsKey(TOKEN) ? headers.get(TOKEN) : headers.get(AUTHORIZATION);
    return new GrpcCall<>(
        call,
        token == null ? caller : caller.withToken(token),
        "true".equals(headers.get(REQUIRE_LEADER)));
  }

  void endStreams(Status status) {
    streams.forEach(call -> call.end(status));
  }

  void endStreamsThatRequireLeader() {
    streams.stream()
        .filter(GrpcCall::requiresLeader)
        .forEach(call -> call.end(EtcdError.NO_LEADER.status()));
  }

  /// Called on the threads that read from the network, so nothing here blocks.
  private final class Listener<Q extends MessageLite> extends ServerCall.Listener<Q> {
    private final GrpcCall<Q> call;
    private final Service.Method<Q> method;
    private final Consumer<Status.Code> count;
    private int requestBytes;

    Listener(GrpcCall<Q> call, Service.Method<Q> method, Consumer<Status.Code> count) {
      this.call = call;
      this.method = method;
      this.count = count;
    }

    @Override
    public void onMessage(Q request) {
      requestBytes = request.getSerializedSize();
      call.received(request);
    }

    @Override
    public void onHalfClose() {
      call.halfClosed();
      if (method.type().clientSendsOneMessage()) {
        start(requestBytes);
      }
    }

    @Override
    public void onCancel() {
      call.stopWaiting(Status.CANCELLED);
    }

    @Override
    public void onReady() {
      call.ready();
    }

    void start(int bytes) {
      long cost = (long) CALL_BYTES + bytes;
      boolean isAdmitted = bytesInFlight.addAndGet(cost) <= MAX_BYTES_IN_FLIGHT;
      Runnable work =
          () -> {
            Status status = Status.INTERNAL;
            try {
              status = isAdmitted ? run() : EtcdError.TOO_MANY_REQUESTS.status();
            } finally {
              bytesInFlight.addAndGet(-cost);
              count.accept(status.getCode());
              call.end(status);
            }
          };
      threads.newThread(work).start();
    }

    private Status run() {
      if (call.requiresLeader() && !hasLeader.getAsBoolean()) {
        return EtcdError.NO_LEADER.status();
      }
      boolean isStream = !method.type().serverSendsOneMessage();
      try {
        if (isStream) {
          streams.add(call);
        }
        method.handler().handle(call);
        return Status.OK;
      } catch (EtcdException e) {
        return e.status();
      } catch (StorageException e) {
        LOG.atDebug().setCause(e).addKeyValue("method", method.name()).log("etcd call failed");
        return EtcdError.of(e).status();
      } catch (RuntimeException e) {
        LOG.atError().setCause(e).addKeyValue("method", method.name()).log("etcd call failed");
        return Status.INTERNAL.withDescription("internal error; see the server log for details");
      } finally {
        if (isStream) {
          streams.remove(call);
        }
      }
    }
  }
}
