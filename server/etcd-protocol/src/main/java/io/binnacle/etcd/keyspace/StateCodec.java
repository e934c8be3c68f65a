package io.binnacle.etcd.keyspace;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.binnacle.etcd.auth.AuthState;
import io.binnacle.etcd.message.MessageBuilder;
import io.binnacle.etcd.message.Messages;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import io.etcd.jetcd.api.AlarmMember;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.Role;
import io.etcd.jetcd.api.User;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Encodes the values of `/etcd/state` and `/etcd/auth` as protocol buffers, to which a later
/// release can add fields. Field 1 of both is the format, which rises only with a change that
/// earlier releases must not ignore.
public final class StateCodec {
  private static final int FORMAT_FIELD = 1;
  private static final long FORMAT = 1;

  private static final int COMPACTED_REVISION = 2;
  private static final int AUTH_REVISION = 3;
  private static final int ALARMS = 4;
  private static final int LOCKED = 5;
  private static final int DELETED_RANGES = 6;

  private static final int ENABLED = 2;
  private static final int TOKEN_KEY = 3;
  private static final int USERS = 4;
  private static final int ROLES = 5;

  private StateCodec() {}

  public static Bytes encode(KeySpaceState state) {
    MessageBuilder fields = new MessageBuilder().number(FORMAT_FIELD, FORMAT);
    fields.number(COMPACTED_REVISION, state.compactedRevision());
    fields.number(AUTH_REVISION, state.authRevision());
    fields.number(LOCKED, state.locked() ? 1 : 0);
    state.alarms().forEach(alarm -> fields.bytes(ALARMS, alarm.toByteString()));
    for (KeyRange range : state.deletedRanges()) {
      DeleteRangeRequest deletion =
          DeleteRangeRequest.newBuilder()
              .setKey(Messages.byteString(range.start()))
              .setRangeEnd(range.end().map(Messages::byteString).orElse(ByteString.EMPTY))
              .build();
      fields.bytes(DELETED_RANGES, deletion.toByteString());
    }
    return fields.encode();
  }

  /// @param stored the entry of `/etcd/state`; empty if there is none
  public static KeySpaceState decodeState(Optional<Entry> stored) throws StorageException {
    if (stored.isEmpty()) {
      return KeySpaceState.INITIAL;
    }
    try {
      UnknownFieldSet fields = fieldsOf(stored.get());
      List<AlarmMember> alarms = new ArrayList<>();
      for (ByteString alarm : fields.getField(ALARMS).getLengthDelimitedList()) {
        alarms.add(AlarmMember.parseFrom(alarm));
      }
      List<KeyRange> deleted = new ArrayList<>();
      for (ByteString encoded : fields.getField(DELETED_RANGES).getLengthDelimitedList()) {
        DeleteRangeRequest range = DeleteRangeRequest.parseFrom(encoded);
        deleted.add(
            new KeyRange(
                Messages.bytes(range.getKey()),
                Optional.of(Messages.bytes(range.getRangeEnd())).filter(end -> end.length() > 0)));
      }
      return new KeySpaceState(
          Messages.number(fields, COMPACTED_REVISION),
          Messages.number(fields, AUTH_REVISION),
          alarms,
          Messages.number(fields, LOCKED) != 0,
          deleted);
    } catch (InvalidProtocolBufferException e) {
      throw damaged(stored.get(), e);
    }
  }

  public static Bytes encode(AuthState auth) {
    MessageBuilder fields = new MessageBuilder().number(FORMAT_FIELD, FORMAT);
    fields.number(ENABLED, auth.enabled() ? 1 : 0);
    fields.bytes(TOKEN_KEY, auth.tokenKey());
    auth.users().values().forEach(user -> fields.bytes(USERS, user.toByteString()));
    auth.roles().values().forEach(role -> fields.bytes(ROLES, role.toByteString()));
    return fields.encode();
  }

  /// @param stored the entry of `/etcd/auth`; empty if there is none
  public static AuthState decodeAuth(Optional<Entry> stored) throws StorageException {
    if (stored.isEmpty()) {
      return AuthState.EMPTY;
    }
    try {
      UnknownFieldSet fields = fieldsOf(stored.get());
      SortedMap<String, User> users = new TreeMap<>();
      for (ByteString encoded : fields.getField(USERS).getLengthDelimitedList()) {
        User user = User.parseFrom(encoded);
        users.put(user.getName().toStringUtf8(), user);
      }
      SortedMap<String, Role> roles = new TreeMap<>();
      for (ByteString encoded : fields.getField(ROLES).getLengthDelimitedList()) {
        Role role = Role.parseFrom(encoded);
        roles.put(role.getName().toStringUtf8(), role);
      }
      ByteString tokenKey =
          ByteString.copyFrom(fields.getField(TOKEN_KEY).getLengthDelimitedList());
      return new AuthState(Messages.number(fields, ENABLED) != 0, tokenKey, users, roles);
    } catch (InvalidProtocolBufferException e) {
      throw damaged(stored.get(), e);
    }
  }

  private static UnknownFieldSet fieldsOf(Entry stored) throws InvalidProtocolBufferException {
    UnknownFieldSet fields = UnknownFieldSet.parseFrom(stored.value().unsafeArray());
    if (Messages.number(fields, FORMAT_FIELD) != FORMAT) {
      throw new InvalidProtocolBufferException(
          "it was written by a newer release; upgrade this server");
    }
    return fields;
  }

  private static StorageException damaged(Entry stored, InvalidProtocolBufferException cause) {
    return new StorageException(
        StorageException.Code.CORRUPT,
        "cannot read " + stored.key().utf8() + ": " + cause.getMessage(),
        cause);
  }
}
