package io.binnacle.etcd.service;

import com.google.protobuf.Empty;
import io.binnacle.etcd.keyspace.ClientIdentity;
import io.binnacle.etcd.keyspace.KeySpace;
import io.binnacle.etcd.keyspace.Revision;
import io.binnacle.etcd.keyspace.View;
import io.binnacle.etcd.kv.Alarms;
import io.binnacle.etcd.message.EtcdError;
import io.binnacle.etcd.message.EtcdException;
import io.binnacle.etcd.message.Messages;
import io.binnacle.etcd.message.NewerFields;
import io.binnacle.etcd.message.ResponseHeaders;
import io.binnacle.etcd.rpc.Service;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.etcd.jetcd.api.AlarmMember;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.DefragmentResponse;
import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.HashKVResponse;
import io.etcd.jetcd.api.HashResponse;
import io.etcd.jetcd.api.MoveLeaderRequest;
import io.etcd.jetcd.api.MoveLeaderResponse;
import io.etcd.jetcd.api.StatusResponse;
import java.util.zip.CRC32C;

/// The service `Maintenance`.
public final class MaintenanceService {

  /// The release of etcd whose API this is. Clients decide by it what they may ask.
  static final String VERSION = "3.7.0";

  private final KeySpace keySpace;
  private final StorageBackend storage;
  private final ClusterMembers members;
  private final Alarms alarms;
  private final ResponseHeaders headers;

  public MaintenanceService(
      KeySpace keySpace,
      StorageBackend storage,
      ClusterMembers members,
      Alarms alarms,
      ResponseHeaders headers) {
    this.keySpace = keySpace;
    this.storage = storage;
    this.members = members;
    this.alarms = alarms;
    this.headers = headers;
  }

  public Service service() {
    SnapshotCall snapshots = new SnapshotCall(keySpace, storage, headers);
    return new Service("etcdserverpb.Maintenance")
        .unary(
            "Alarm",
            AlarmRequest.getDefaultInstance(),
            (call, request) -> alarms.handle(call.caller(), request, headers))
        .unary("Status", Empty.getDefaultInstance(), (call, _) -> status(call.caller()))
        .unary(
            "Defragment",
            Empty.getDefaultInstance(),
            (call, _) -> {
              long revision = keySpace.readLocalFirst(call.caller(), View::forOperator).revision();
              storage.maintenance().defragment();
              return DefragmentResponse.newBuilder().setHeader(headers.at(revision)).build();
            })
        .unary(
            "Hash",
            Empty.getDefaultInstance(),
            (call, _) -> {
              HashKVResponse hash = hash(call.caller(), 0);
              return HashResponse.newBuilder()
                  .setHeader(hash.getHeader())
                  .setHash(hash.getHash())
                  .build();
            })
        .unary(
            "HashKV",
            HashKVRequest.getDefaultInstance(),
            (call, request) -> hash(call.caller(), request.getRevision()))
        .serverStream(
            "Snapshot",
            Empty.getDefaultInstance(),
            (call, _) -> snapshots.run(call.caller(), call::send))
        .unary(
            "MoveLeader",
            MoveLeaderRequest.getDefaultInstance(),
            (call, request) -> {
              long revision =
                  keySpace
                      .read(call.caller(), Consistency.LINEARIZABLE, View::forOperator)
                      .revision();
              members.moveLeader(request.getTargetID());
              return MoveLeaderResponse.newBuilder().setHeader(headers.at(revision)).build();
            })
        .unary(
            "Downgrade",
            Empty.getDefaultInstance(),
            (_, _) -> {
              throw EtcdException.unimplemented(
                  "downgrade is not supported: Binnacle does not use etcd's storage format");
            });
  }

  private StatusResponse status(ClientIdentity caller) throws EtcdException, StorageException {
    View view = keySpace.readLocalFirst(caller, View::forUser);
    long inUse = alarms.bytesInUse();
    // The files of a shared store say nothing of the clients' quota.
    long size =
        keySpace.sharesStore()
            ? inUse
            : Math.max(inUse, storage.maintenance().status().bytesOnDisk());
    long leader = members.leaderId();
    StatusResponse.Builder response =
        StatusResponse.newBuilder()
            .setHeader(headers.at(view.revision()))
            .setVersion(VERSION)
            .setDbSize(size)
            .setDbSizeInUse(inUse)
            .setLeader(leader)
            .setRaftTerm(ResponseHeaders.TERM)
            .setRaftIndex(view.revision())
            .setRaftAppliedIndex(view.revision())
            .setIsLearner(leader != 0 && members.isLearner());
    if (leader == 0) {
      response.addErrors(EtcdError.NO_LEADER.text());
    }
    for (AlarmMember alarm : view.state().alarms()) {
      response.addErrors(
          "memberID:" + Long.toUnsignedString(alarm.getMemberID()) + " alarm:" + typeName(alarm));
    }
    return NewerFields.withStorage(response, VERSION, alarms.quotaBytes()).build();
  }

  static String typeName(AlarmMember alarm) {
    return alarm.getAlarmValue() == NewerFields.ALARM_CORRUPT ? "CORRUPT" : alarm.getAlarm().name();
  }

  /// Hashes the clients' keys at a revision, so that members can be compared.
  ///
  /// @param revision 0 for the newest
  private HashKVResponse hash(ClientIdentity caller, long revision)
      throws EtcdException, StorageException {
    return keySpace.readLocalFirst(
        caller.withoutObjects(),
        view -> {
          view.permissions().requireAdmin();
          Revision keys = view.keysAt(revision);
          CRC32C hash = new CRC32C();
          keys.visit(
              KeyRange.all(),
              /* keysOnly= */ false,
              entry -> {
                hash.update(Messages.keyValue(entry).toByteArray());
                return true;
              });
          long compacted = view.state().compactedRevision();
          HashKVResponse.Builder response =
              HashKVResponse.newBuilder()
                  .setHeader(headers.at(view.revision()))
                  .setHash((int) hash.getValue())
                  .setCompactRevision(compacted == 0 ? -1 : compacted);
          return NewerFields.withHashRevision(response, keys.number()).build();
        });
  }
}
