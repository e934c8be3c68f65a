package io.binnacle.etcd.message;

import static io.binnacle.etcd.message.Messages.number;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.etcd.jetcd.api.AuthUserAddRequest;
import io.etcd.jetcd.api.AuthUserChangePasswordRequest;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.HashKVResponse;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.SnapshotResponse;
import io.etcd.jetcd.api.StatusResponse;
import io.etcd.jetcd.api.User;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchResponse;
import java.util.Collection;
import java.util.List;

/// Reads and writes the fields and messages of etcd 3.7 that jetcd's classes lack. Protocol buffers
/// keep them as unknown fields, by their numbers in etcd's `rpc.proto` and `auth.proto`.
public final class NewerFields {
  /// The value of `Compare.target` that compares leases.
  public static final int COMPARE_LEASE = 4;

  /// The value of `AlarmType` that says that the data is damaged.
  public static final int ALARM_CORRUPT = 2;

  private NewerFields() {}

  public static long lease(Compare compare) {
    return number(compare.getUnknownFields(), 8);
  }

  public static long watchId(WatchCreateRequest request) {
    return number(request.getUnknownFields(), 7);
  }

  public static boolean fragment(WatchCreateRequest request) {
    return number(request.getUnknownFields(), 8) != 0;
  }

  /// Marks a response as one whose events go on in the next.
  public static WatchResponse.Builder asFragment(WatchResponse.Builder response) {
    return response.setUnknownFields(new MessageBuilder().number(7, 1).build());
  }

  public static boolean linearizable(MemberListRequest request) {
    return number(request.getUnknownFields(), 1) != 0;
  }

  public static boolean noPassword(AuthUserAddRequest request) throws EtcdException {
    try {
      return number(UnknownFieldSet.parseFrom(bytes(request.getUnknownFields(), 3)), 1) != 0;
    } catch (InvalidProtocolBufferException e) {
      throw EtcdError.INVALID_AUTH_MANAGEMENT.exception();
    }
  }

  public static boolean noPassword(User user) {
    // The options have no other field, and a field that is false is not written.
    return !bytes(user.getUnknownFields(), 4).isEmpty();
  }

  public static User.Builder withoutPassword(User.Builder user) {
    ByteString options = new MessageBuilder().number(1, 1).build().toByteString();
    return user.setUnknownFields(new MessageBuilder().bytes(4, options).build());
  }

  public static String hashedPassword(AuthUserAddRequest request) {
    return bytes(request.getUnknownFields(), 4).toStringUtf8();
  }

  public static String hashedPassword(AuthUserChangePasswordRequest request) {
    return bytes(request.getUnknownFields(), 3).toStringUtf8();
  }

  public static HashKVResponse.Builder withHashRevision(
      HashKVResponse.Builder response, long revision) {
    return response.setUnknownFields(new MessageBuilder().number(4, revision).build());
  }

  public static SnapshotResponse.Builder withVersion(
      SnapshotResponse.Builder response, String version) {
    return response.setUnknownFields(
        new MessageBuilder().bytes(4, ByteString.copyFromUtf8(version)).build());
  }

  public static StatusResponse.Builder withStorage(
      StatusResponse.Builder response, String storageVersion, long quotaBytes) {
    return response.setUnknownFields(
        new MessageBuilder()
            .bytes(11, ByteString.copyFromUtf8(storageVersion))
            .number(12, quotaBytes)
            .bytes(13, ByteString.EMPTY) // No downgrade is under way.
            .build());
  }

  public static Message rangeStreamResponse(RangeResponse chunk) {
    return new MessageBuilder().bytes(1, chunk.toByteString()).message();
  }

  public static Message authStatusResponse(ResponseHeader header, boolean enabled, long revision) {
    return new MessageBuilder()
        .bytes(1, header.toByteString())
        .number(2, enabled ? 1 : 0)
        .number(3, revision)
        .message();
  }

  public static Message leaseLeasesResponse(ResponseHeader header, Collection<Long> ids) {
    MessageBuilder response = new MessageBuilder().bytes(1, header.toByteString());
    for (long id : ids) {
      response.bytes(2, new MessageBuilder().number(1, id).build().toByteString());
    }
    return response.message();
  }

  private static ByteString bytes(UnknownFieldSet fields, int field) {
    List<ByteString> values = fields.getField(field).getLengthDelimitedList();
    return values.isEmpty() ? ByteString.EMPTY : values.getLast();
  }
}
