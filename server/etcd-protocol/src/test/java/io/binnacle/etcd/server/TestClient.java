package io.binnacle.etcd.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Empty;
import com.google.protobuf.MessageLite;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DeleteRangeResponse;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.grpc.netty.shaded.io.netty.handler.ssl.JdkSslContext;
import io.grpc.protobuf.lite.ProtoLiteUtils;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;

/// A gRPC client of one connection. A call that fails throws `StatusRuntimeException`.
final class TestClient implements AutoCloseable {
  static final Duration PATIENCE = Duration.ofSeconds(60);

  private final ManagedChannel channel;
  private final Map<String, String> headers;

  TestClient(InetSocketAddress server, SSLContext tls) {
    this(
        NettyChannelBuilder.forAddress(server)
            .overrideAuthority("127.0.0.1")
            .maxInboundMessageSize(Integer.MAX_VALUE)
            .sslContext(
                new JdkSslContext(
                    tls,
                    /* isClient= */ true,
                    /* ciphers= */ null,
                    IdentityCipherSuiteFilter.INSTANCE,
                    new ApplicationProtocolConfig(
                        ApplicationProtocolConfig.Protocol.ALPN,
                        ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                        ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                        "h2"),
                    ClientAuth.NONE,
                    /* protocols= */ null,
                    /* startTls= */ false))
            .build(),
        Map.of());
  }

  static TestClient insecure(URI url) {
    return new TestClient(
        NettyChannelBuilder.forAddress(new InetSocketAddress(url.getHost(), url.getPort()))
            .usePlaintext()
            .build(),
        Map.of());
  }

  private TestClient(ManagedChannel channel, Map<String, String> headers) {
    this.channel = channel;
    this.headers = headers;
  }

  /// Returns a client of the same connection that sends this header.
  TestClient with(String header, String value) {
    return new TestClient(channel, Map.of(header, value));
  }

  /// A call whose responses are read only when the test asks for them.
  static final class OpenCall<R> extends ClientCall.Listener<R> {
    private final ClientCall<MessageLite, R> call;
    private final BlockingQueue<Optional<R>> responses = new LinkedBlockingQueue<>();
    private final CompletableFuture<Status> end = new CompletableFuture<>();

    private OpenCall(ClientCall<MessageLite, R> call) {
      this.call = call;
    }

    OpenCall<R> send(MessageLite.Builder request) {
      call.sendMessage(request.build());
      return this;
    }

    OpenCall<R> halfClose() {
      call.halfClose();
      return this;
    }

    void cancel() {
      call.cancel("the test has had enough", null);
    }

    boolean hasEnded() {
      return end.isDone();
    }

    R next() {
      call.request(1);
      try {
        return Objects.requireNonNull(
                responses.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS), "no response in time")
            .orElseThrow(() -> new StatusRuntimeException(end.join()));
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
    }

    @Override
    public void onMessage(R response) {
      responses.add(Optional.of(response));
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      end.complete(status);
      responses.add(Optional.empty());
    }
  }

  /// @param method such as `KV/Put`; with its package if that is not `etcdserverpb`
  <R extends MessageLite> OpenCall<R> open(String method, R responseType) {
    MethodDescriptor<MessageLite, R> descriptor =
        MethodDescriptor.newBuilder(
                ProtoLiteUtils.<MessageLite>marshaller(Empty.getDefaultInstance()),
                ProtoLiteUtils.marshaller(responseType))
            .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
            .setFullMethodName(method.contains(".") ? method : "etcdserverpb." + method)
            .build();
    Metadata metadata = new Metadata();
    headers.forEach(
        (name, value) ->
            metadata.put(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), value));
    OpenCall<R> open = new OpenCall<>(channel.newCall(descriptor, CallOptions.DEFAULT));
    open.call.start(open, metadata);
    return open;
  }

  <R extends MessageLite> R call(String method, MessageLite.Builder request, R responseType) {
    return open(method, responseType).send(request).halfClose().next();
  }

  /// Calls a method whose response does not matter.
  void run(String method, MessageLite.Builder request) {
    call(method, request, Empty.getDefaultInstance());
  }

  /// @return the revision
  long put(String key, String value) {
    return put(Requests.put(key, value));
  }

  long put(PutRequest.Builder request) {
    return call("KV/Put", request, PutResponse.getDefaultInstance()).getHeader().getRevision();
  }

  RangeResponse range(RangeRequest.Builder request) {
    return call("KV/Range", request, RangeResponse.getDefaultInstance());
  }

  /// Returns `KEY=VALUE` for each key with the prefix.
  List<String> list(String prefix) {
    return range(Requests.prefix(prefix)).getKvsList().stream().map(Requests::text).toList();
  }

  DeleteRangeResponse deletePrefix(String prefix) {
    return call(
        "KV/DeleteRange", Requests.deletePrefix(prefix), DeleteRangeResponse.getDefaultInstance());
  }

  TxnResponse transaction(TxnRequest.Builder request) {
    return call("KV/Txn", request, TxnResponse.getDefaultInstance());
  }

  void compact(long revision) {
    run("KV/Compact", CompactionRequest.newBuilder().setRevision(revision));
  }

  /// @param id 0 for any
  long grant(long id, long seconds) {
    return call(
            "Lease/LeaseGrant",
            LeaseGrantRequest.newBuilder().setID(id).setTTL(seconds),
            LeaseGrantResponse.getDefaultInstance())
        .getID();
  }

  void revoke(long id) {
    run("Lease/LeaseRevoke", LeaseRevokeRequest.newBuilder().setID(id));
  }

  /// Opens a stream with one watch, and takes the response that it is created.
  OpenCall<WatchResponse> watch(WatchCreateRequest.Builder request) {
    OpenCall<WatchResponse> stream = open("Watch/Watch", WatchResponse.getDefaultInstance());
    WatchResponse created = stream.send(WatchRequest.newBuilder().setCreateRequest(request)).next();
    assertThat(created.getCreated()).isTrue();
    assertThat(created.getCancelReason()).isEmpty();
    return stream;
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
