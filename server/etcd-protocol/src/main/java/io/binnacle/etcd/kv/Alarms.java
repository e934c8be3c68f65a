package io.binnacle.etcd.kv;

import io.binnacle.etcd.auth.Permissions;
import io.binnacle.etcd.keyspace.ClientIdentity;
import io.binnacle.etcd.keyspace.KeySpace;
import io.binnacle.etcd.keyspace.KeySpaceUsage;
import io.binnacle.etcd.keyspace.Mutation;
import io.binnacle.etcd.keyspace.View;
import io.binnacle.etcd.message.EtcdError;
import io.binnacle.etcd.message.EtcdException;
import io.binnacle.etcd.message.NewerFields;
import io.binnacle.etcd.message.ResponseHeaders;
import io.binnacle.spi.storage.StorageException;
import io.etcd.jetcd.api.AlarmMember;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AlarmResponse;
import io.etcd.jetcd.api.AlarmType;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The clients' quota and alarms. They concern the clients' keys alone. Thread-safe.
public final class Alarms {
  private static final Logger LOG = LoggerFactory.getLogger(Alarms.class);

  private final KeySpace keySpace;
  private final KeySpaceUsage usage;
  private final LongSupplier quotaBytes;
  private final BooleanSupplier memoryIsShort;
  private final long memberId;
  private final AtomicLong growthInFlight = new AtomicLong();

  @FunctionalInterface
  interface Authorization {
    void check(View view) throws EtcdException, StorageException;
  }

  @FunctionalInterface
  interface GrowingWrite<T> {
    T run() throws EtcdException, StorageException;
  }

  /// @param quotaBytes returns the current limit; 0 for none
  public Alarms(
      KeySpace keySpace,
      KeySpaceUsage usage,
      LongSupplier quotaBytes,
      BooleanSupplier memoryIsShort,
      long memberId) {
    this.keySpace = keySpace;
    this.usage = usage;
    this.quotaBytes = quotaBytes;
    this.memoryIsShort = memoryIsShort;
    this.memberId = memberId;
  }

  public long quotaBytes() {
    return quotaBytes.getAsLong();
  }

  public long bytesInUse() {
    return usage.bytes();
  }

  /// Runs a write that adds data. If that would exceed the quota, refuses it and raises `NOSPACE`
  /// as etcd does.
  ///
  /// @param authorization throws if the caller may not make the write, which then raises no alarm
  <T> T withinQuota(
      ClientIdentity caller, long growth, Authorization authorization, GrowingWrite<T> write)
      throws EtcdException, StorageException {
    if (memoryIsShort.getAsBoolean()) {
      throw EtcdError.TOO_MANY_REQUESTS.exception();
    }
    long expected = usage.bytes() + growthInFlight.addAndGet(growth);
    try {
      long quota = quotaBytes();
      if (quota != 0 && expected > quota) {
        raiseNoSpace(caller, authorization);
        throw EtcdError.NO_SPACE.exception();
      }
      return write.run();
    } finally {
      growthInFlight.addAndGet(-growth);
    }
  }

  private void raiseNoSpace(ClientIdentity caller, Authorization authorization)
      throws EtcdException, StorageException {
    AlarmMember alarm =
        AlarmMember.newBuilder().setMemberID(memberId).setAlarm(AlarmType.NOSPACE).build();
    boolean raised =
        keySpace.write(
            caller,
            (view, mutation) -> {
              authorization.check(view);
              boolean isNew = activate(view, mutation, alarm);
              return _ -> isNew;
            });
    if (raised) {
      LOG.atError()
          .addKeyValue("bytesInUse", usage.bytes())
          .addKeyValue("quotaBytes", quotaBytes())
          .log("etcd quota reached; delete keys or raise --etcd-quota, then: etcdctl alarm disarm");
    }
  }

  static void requireSpace(View view) throws EtcdException {
    if (view.state().hasAlarm(AlarmType.NOSPACE_VALUE)) {
      throw EtcdError.NO_SPACE.exception();
    }
  }

  static void requireNotCorrupt(View view) throws EtcdException {
    if (view.state().hasAlarm(NewerFields.ALARM_CORRUPT)) {
      throw EtcdError.CORRUPT.exception();
    }
  }

  /// Lists, raises or clears alarms.
  public AlarmResponse handle(ClientIdentity caller, AlarmRequest request, ResponseHeaders headers)
      throws EtcdException, StorageException {
    AlarmMember alarm =
        AlarmMember.newBuilder()
            .setMemberID(request.getMemberID())
            .setAlarmValue(request.getAlarmValue())
            .build();
    return keySpace.write(
        caller,
        (view, mutation) -> {
          List<AlarmMember> concerned = change(view, mutation, request.getAction(), alarm);
          return applied ->
              AlarmResponse.newBuilder()
                  .setHeader(headers.at(applied.revision()))
                  .addAllAlarms(concerned)
                  .build();
        });
  }

  private static List<AlarmMember> change(
      View view, Mutation mutation, AlarmRequest.AlarmAction action, AlarmMember alarm)
      throws EtcdException {
    Permissions permissions = view.permissions();
    List<AlarmMember> active = new ArrayList<>(view.state().alarms());
    boolean namesType = alarm.getAlarmValue() != AlarmType.NONE_VALUE;
    if (action == AlarmRequest.AlarmAction.GET) {
      active.removeIf(each -> namesType && each.getAlarmValue() != alarm.getAlarmValue());
      return active;
    }
    permissions.requireAdmin();
    if (action == AlarmRequest.AlarmAction.ACTIVATE && namesType) {
      activate(view, mutation, alarm);
      return List.of(alarm);
    }
    if (action == AlarmRequest.AlarmAction.DEACTIVATE && active.remove(alarm)) {
      mutation.setState(view.state().withAlarms(active));
      return List.of(alarm);
    }
    return List.of();
  }

  /// @return whether the alarm is new
  private static boolean activate(View view, Mutation mutation, AlarmMember alarm) {
    Set<AlarmMember> active = new LinkedHashSet<>(view.state().alarms());
    boolean isNew = active.add(alarm);
    mutation.setState(view.state().withAlarms(List.copyOf(active)));
    return isNew;
  }
}
