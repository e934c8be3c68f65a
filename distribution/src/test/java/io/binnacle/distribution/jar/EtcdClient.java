package io.binnacle.distribution.jar;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.MessageLite;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.LeaseRevokeResponse;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import io.grpc.protobuf.lite.ProtoLiteUtils;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/// The administrator of a node's etcd endpoint on this machine.
final class EtcdClient implements AutoCloseable {
  private final ManagedChannel channel;

  EtcdClient(Path data, int port) throws Exception {
    Path pki = data.resolve("pki/etcd");
    SslContextBuilder tls =
        GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK)
            .trustManager(pki.resolve("ca.crt").toFile())
            .keyManager(pki.resolve("client.crt").toFile(), pki.resolve("client.key").toFile());
    channel =
        NettyChannelBuilder.forAddress(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
            .overrideAuthority("127.0.0.1")
            .sslContext(tls.build())
            .build();
  }

  long grant(long seconds) throws Exception {
    LeaseGrantRequest request = LeaseGrantRequest.newBuilder().setTTL(seconds).build();
    return call("Lease/LeaseGrant", request, LeaseGrantResponse.getDefaultInstance()).getID();
  }

  void revoke(long lease) throws Exception {
    LeaseRevokeRequest request = LeaseRevokeRequest.newBuilder().setID(lease).build();
    call("Lease/LeaseRevoke", request, LeaseRevokeResponse.getDefaultInstance());
  }

  /// @param lease 0 for none
  /// @return the revision
  long put(String key, long lease) throws Exception {
    ByteString text = ByteString.copyFromUtf8(key);
    PutRequest request =
        PutRequest.newBuilder().setKey(text).setValue(text).setLease(lease).build();
    return call("KV/Put", request, PutResponse.getDefaultInstance()).getHeader().getRevision();
  }

  List<KeyValue> get(String key) throws Exception {
    RangeRequest request = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
    return call("KV/Range", request, RangeResponse.getDefaultInstance()).getKvsList();
  }

  /// Returns the first response of a watch that has events, or ends it.
  WatchResponse watch(String key, long fromRevision) throws Exception {
    WatchRequest request =
        WatchRequest.newBuilder()
            .setCreateRequest(
                WatchCreateRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8(key))
                    .setStartRevision(fromRevision))
            .build();
    return firstResponse(
        "Watch/Watch",
        request,
        WatchResponse.getDefaultInstance(),
        response -> response.getCanceled() || response.getEventsCount() > 0);
  }

  private <R extends MessageLite> R call(String method, MessageLite request, R type)
      throws Exception {
    return firstResponse(method, request, type, _ -> true);
  }

  private <R extends MessageLite> R firstResponse(
      String method, MessageLite request, R type, Predicate<R> wanted) throws Exception {
    ClientCall<MessageLite, R> call =
        channel.newCall(
            MethodDescriptor.newBuilder(
                    ProtoLiteUtils.<MessageLite>marshaller(Empty.getDefaultInstance()),
                    ProtoLiteUtils.marshaller(type))
                .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                .setFullMethodName("etcdserverpb." + method)
                .build(),
            CallOptions.DEFAULT);
    CompletableFuture<R> first = new CompletableFuture<>();
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onMessage(R response) {
            if (wanted.test(response)) {
              first.complete(response);
            }
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            first.completeExceptionally(status.asException());
          }
        },
        new Metadata());
    call.request(Integer.MAX_VALUE);
    call.sendMessage(request);
    if (!(request instanceof WatchRequest)) {
      call.halfClose();
    }
    return first.get(1, TimeUnit.MINUTES);
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
