package io.binnacle.backend.etcd.client;

import com.google.protobuf.Empty;
import com.google.protobuf.MessageLite;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.CompactionResponse;
import io.etcd.jetcd.api.DefragmentRequest;
import io.etcd.jetcd.api.DefragmentResponse;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.LeaseRevokeResponse;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveResponse;
import io.etcd.jetcd.api.MoveLeaderRequest;
import io.etcd.jetcd.api.MoveLeaderResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.lite.ProtoLiteUtils;

/// A method of etcd's API. jetcd's stubs are not in the jar, because they need Vert.x.
public final class Rpc<Q, R> {
  public static final Rpc<RangeRequest, RangeResponse> RANGE =
      unary("KV/Range", RangeRequest.getDefaultInstance(), RangeResponse.getDefaultInstance());
  public static final Rpc<TxnRequest, TxnResponse> TXN =
      unary("KV/Txn", TxnRequest.getDefaultInstance(), TxnResponse.getDefaultInstance());
  public static final Rpc<CompactionRequest, CompactionResponse> COMPACT =
      unary(
          "KV/Compact",
          CompactionRequest.getDefaultInstance(),
          CompactionResponse.getDefaultInstance());
  public static final Rpc<LeaseGrantRequest, LeaseGrantResponse> LEASE_GRANT =
      unary(
          "Lease/LeaseGrant",
          LeaseGrantRequest.getDefaultInstance(),
          LeaseGrantResponse.getDefaultInstance());
  public static final Rpc<LeaseRevokeRequest, LeaseRevokeResponse> LEASE_REVOKE =
      unary(
          "Lease/LeaseRevoke",
          LeaseRevokeRequest.getDefaultInstance(),
          LeaseRevokeResponse.getDefaultInstance());
  public static final Rpc<LeaseTimeToLiveRequest, LeaseTimeToLiveResponse> LEASE_TIME_TO_LIVE =
      unary(
          "Lease/LeaseTimeToLive",
          LeaseTimeToLiveRequest.getDefaultInstance(),
          LeaseTimeToLiveResponse.getDefaultInstance());

  /// A stream, which is used for one request and its response.
  public static final Rpc<LeaseKeepAliveRequest, LeaseKeepAliveResponse> LEASE_KEEP_ALIVE =
      unary(
          "Lease/LeaseKeepAlive",
          LeaseKeepAliveRequest.getDefaultInstance(),
          LeaseKeepAliveResponse.getDefaultInstance());

  /// jetcd has no messages for this method.
  static final Rpc<Empty, Empty> LEASE_LEASES =
      unary("Lease/LeaseLeases", Empty.getDefaultInstance(), Empty.getDefaultInstance());

  static final Rpc<StatusRequest, StatusResponse> STATUS =
      unary(
          "Maintenance/Status",
          StatusRequest.getDefaultInstance(),
          StatusResponse.getDefaultInstance());
  static final Rpc<DefragmentRequest, DefragmentResponse> DEFRAGMENT =
      unary(
          "Maintenance/Defragment",
          DefragmentRequest.getDefaultInstance(),
          DefragmentResponse.getDefaultInstance());
  static final Rpc<MoveLeaderRequest, MoveLeaderResponse> MOVE_LEADER =
      unary(
          "Maintenance/MoveLeader",
          MoveLeaderRequest.getDefaultInstance(),
          MoveLeaderResponse.getDefaultInstance());
  static final Rpc<WatchRequest, WatchResponse> WATCH =
      of(
          MethodDescriptor.MethodType.BIDI_STREAMING,
          "Watch/Watch",
          WatchRequest.getDefaultInstance(),
          WatchResponse.getDefaultInstance());

  private final MethodDescriptor<Q, R> method;

  private Rpc(MethodDescriptor<Q, R> method) {
    this.method = method;
  }

  private static <Q extends MessageLite, R extends MessageLite> Rpc<Q, R> unary(
      String name, Q request, R response) {
    return of(MethodDescriptor.MethodType.UNARY, name, request, response);
  }

  private static <Q extends MessageLite, R extends MessageLite> Rpc<Q, R> of(
      MethodDescriptor.MethodType type, String name, Q request, R response) {
    return new Rpc<>(
        MethodDescriptor.newBuilder(
                ProtoLiteUtils.marshaller(request), ProtoLiteUtils.marshaller(response))
            .setType(type)
            .setFullMethodName("etcdserverpb." + name)
            .build());
  }

  MethodDescriptor<Q, R> method() {
    return method;
  }

  /// Returns headers with which a member that has no leader rejects a call before it proposes
  /// anything, and ends its streams.
  static Metadata requireLeader() {
    Metadata headers = new Metadata();
    headers.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), "true");
    return headers;
  }
}
