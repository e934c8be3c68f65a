package io.binnacle.servertests.fuzz;

import static io.binnacle.servertests.fuzz.Internals.call;
import static io.binnacle.servertests.fuzz.Parser.same;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.binnacle.backend.h2.log.Frame;
import io.binnacle.backend.raft.channel.ConnectionType;
import io.binnacle.backend.raft.codec.LogEntryCodec;
import io.binnacle.backend.raft.machine.Operation;
import io.binnacle.backend.raft.machine.OperationId;
import io.binnacle.backend.raft.machine.RegisteredMember;
import io.binnacle.backend.raft.machine.StoreStateMachine;
import io.binnacle.backend.raft.peer.membership.MemberChange;
import io.binnacle.etcd.auth.AuthState;
import io.binnacle.etcd.keyspace.KeySpaceState;
import io.binnacle.etcd.keyspace.StateCodec;
import io.binnacle.etcd.snapshot.EtcdSnapshot;
import io.binnacle.etcd.snapshot.SnapshotReader;
import io.binnacle.etcd.snapshot.SnapshotWriter;
import io.binnacle.json.Json;
import io.binnacle.mvcc.commit.Row;
import io.binnacle.mvcc.commit.StoreMutation;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Condition;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.Member;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import io.etcd.jetcd.api.Role;
import io.etcd.jetcd.api.User;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/// The parsers of what stores write, and of what members send each other. Where a checksum would
/// stop nearly every input, the input is what the checksum covers, and gets the right one.
final class StoreParsers {
  private static final String PEER = "backend.raft.peer.";
  private static final Bytes KEY = Bytes.utf8("/a");
  static final List<Entry> ENTRIES =
      List.of(
          new Entry(KEY, Bytes.utf8("one"), 2, 3, 2, 0),
          new Entry(Bytes.utf8("/b"), Bytes.utf8("two"), 4, 4, 1, 7));
  static final Map<Long, Long> LEASES = Map.of(7L, 60_000L);
  private static final ByteString ROOT = ByteString.copyFromUtf8("root");
  static final int SHA_BYTES = 32;

  private StoreParsers() {}

  static List<Parser> all() throws Throwable {
    return Stream.of(raft(), journal(), etcd()).flatMap(List::stream).toList();
  }

  private static List<Parser> raft() throws Throwable {
    ByteArrayOutputStream header = new ByteArrayOutputStream();
    call(
        "backend.raft.channel.ConnectionHeader.write",
        call(
            "backend.raft.channel.ConnectionHeader.new",
            new UUID(1, 2),
            "a",
            "b",
            ConnectionType.RAFT),
        new DataOutputStream(header));
    List<Member> members = List.of(new Member("a", "a:1", Member.Role.LEADER, 1, 0));
    StorageException refusal = new StorageException(StorageException.Code.CORRUPT, "why");
    return List.of(
        Parser.ofBytes("raft-entry", entries(), StoreParsers::entry),
        Parser.ofBytes(
            "raft-log",
            List.of(HexFormat.of().parseHex("060801100100000408011002")),
            StoreParsers::log),
        SnapshotRows.parser(operations()),
        Parser.ofBytes(
            "peer-header",
            List.of(header.toByteArray()),
            input -> call("backend.raft.channel.ConnectionHeader.read", stream(input))),
        Parser.ofBytes(
            "peer-introduction",
            List.of(
                HexFormat.of().parseHex("000161" + "000170" + "0003613a31" + "000000000000000701")),
            input -> call("backend.raft.channel.Introduction.read", stream(input))),
        Parser.ofBytes(
            "peer-addresses",
            List.of(HexFormat.of().parseHex("0002" + "0003613a31" + "0003623a32")),
            input -> call("backend.raft.channel.Handshake.readAddresses", stream(input))),
        Parser.ofBytes(
            "peer-address-file",
            Parser.seeds("peer-address-file"),
            input ->
                call(
                    PEER + "membership.MemberAddressFile.new",
                    FileParsers.directoryWith("peers", input))),
        Parser.ofDocument("doctor-report", json -> doctorRecord("ServerReport", json)),
        Parser.ofDocument("doctor-result", json -> doctorRecord("SurveyResult", json)),
        Parser.ofBytes(
            "peer-frame",
            List.of(HexFormat.of().parseHex("00000002010000000000000001016162")),
            input -> call("backend.raft.channel.Connection.readFrame", stream(input))),
        Parser.ofText(
            "member-file",
            text ->
                call(
                    PEER + "membership.MemberIdentity.read",
                    FileParsers.directoryWith("member", text.getBytes(UTF_8)))),
        Parser.ofBytes(
            "peer-member-change",
            List.of(
                MemberChange.encode(new MemberChange.Add("1", "a", "a:1", true)),
                MemberChange.encode(new MemberChange.Remove("a"))),
            MemberChange::decode),
        Parser.ofBytes(
            "peer-member-refusal",
            List.of(
                new byte[0],
                (byte[]) call(PEER + "membership.MemberChangeResponse.encode", refusal)),
            input -> call(PEER + "membership.MemberChangeResponse.checkDone", (Object) input)),
        Parser.ofBytes(
            "peer-member-list",
            List.of((byte[]) call(PEER + "membership.MemberListCodec.encode", members)),
            input -> call(PEER + "membership.MemberListCodec.decode", (Object) input)),
        Parser.ofBytes(
            "peer-release",
            List.of(HexFormat.of().parseHex("00013100000001000161")),
            input -> call(PEER + "membership.MemberReleases.decode", (Object) input)),
        Parser.ofBytes(
            "peer-lease",
            List.of(new byte[Long.BYTES + 1]),
            input ->
                List.of(
                    call(PEER + "lease.LeaseCall.decodeAnswer", (Object) input),
                    call(PEER + "lease.LeaseCall.decode", (Object) input))));
  }

  /// What a server has read from another one, it can store and read again.
  private static Object doctorRecord(String type, byte[] json) throws Throwable {
    Class<?> record = Internals.type("cluster.doctor." + type);
    Object read = Json.read(json, record);
    return same(read, () -> Json.read(Json.write(read), record));
  }

  static DataInputStream stream(byte[] input) {
    return new DataInputStream(new ByteArrayInputStream(input));
  }

  private static OperationId id(long sequence) {
    return new OperationId(new UUID(1, 2), sequence);
  }

  private static List<Operation> operations() {
    return List.of(
        new Operation.RestorePart(
            id(1), true, ENTRIES, Optional.of(new Operation.RestoreEnd(4, new TreeMap<>(LEASES)))),
        new Operation.GrantLease(id(2), 1000),
        new Operation.Write(
            id(3), List.of(new Condition(KEY, 3)), List.of(new Change.Put(KEY, KEY, 7))),
        new Operation.Write(id(4), List.of(), List.of(new Change.Delete(KEY))),
        new Operation.PutMember(id(5), "1", new RegisteredMember("a", "a:1")),
        new Operation.RemoveMember(id(6), "2"),
        new Operation.SetQuota(id(7), 1 << 20));
  }

  private static List<byte[]> entries() {
    List<Operation> all = new ArrayList<>(operations());
    all.add(new Operation.RevokeLease(id(8), 7));
    all.add(new Operation.ExpireLease(id(9), 8, 1));
    all.add(new Operation.Compact(id(10), 5));
    return List.of(LogEntryCodec.encode(all), LogEntryCodec.encode(all.subList(1, 4)));
  }

  /// An entry that cannot be applied would stop every member.
  private static Object entry(byte[] input) throws IOException {
    List<Operation> operations = LogEntryCodec.decode(input);
    same(operations, () -> LogEntryCodec.decode(LogEntryCodec.encode(operations)));
    return new StoreStateMachine(StoreStateMachine.emptyState()).apply(1, operations);
  }

  /// Entries whose length fits get their checksum. The rest of the input is the end of the file.
  private static Object log(byte[] input) throws Throwable {
    ByteBuffer file = ByteBuffer.allocate(8 + 3 * input.length).put("RaftLog1".getBytes(UTF_8));
    int headerBytes = file.position();
    int at = 0;
    for (; at < input.length && input[at] > 0 && at + input[at] < input.length; ) {
      int length = 1 + input[at];
      file.put(input, at, length).putInt(crc(input, at, length));
      at += length;
    }
    file.put(input, at, input.length - at).flip();
    return call(PEER + "log.LogFile.examine", file, headerBytes, 1L);
  }

  static int crc(byte[] bytes, int from, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, from, length);
    return (int) crc.getValue();
  }

  private static List<Parser> journal() throws Throwable {
    Frame frame =
        new Frame(
            1,
            List.of(
                new StoreMutation.KeyChanged(Row.put(ENTRIES.getFirst(), 0, 2)),
                new StoreMutation.LeaseGranted(7, 1000),
                new StoreMutation.LeaseEnded(7),
                new StoreMutation.HistoryCompacted(2),
                new StoreMutation.QuotaSet(1)));
    ByteBuffer segment = (ByteBuffer) call("backend.h2.log.Segment.encode", frame);
    String name = (String) call("backend.h2.log.Segment.name", 1L);
    return List.of(
        Parser.ofBytes(
            "journal-frame",
            List.of((byte[]) call("backend.h2.log.Frame.encode", frame)),
            input -> call("backend.h2.log.Frame.decode", 1L, input)),
        Parser.ofBytes(
            "journal-file",
            List.of(ByteBuffer.allocate(600).put(segment).array()),
            input -> call("backend.h2.log.Segment.read", FileParsers.file(name, input))));
  }

  private static List<Parser> etcd() throws Throwable {
    User user = User.newBuilder().setName(ROOT).addRoles("root").build();
    Map<Bytes, Bytes> users = Map.of(Bytes.utf8("root"), Bytes.wrap(user.toByteArray()));
    byte[] role = Role.newBuilder().setName(ROOT).build().toByteArray();
    List<Entry> entries = new ArrayList<>();
    for (int i = 10; i < 30; i++) {
      entries.add(new Entry(Bytes.utf8("/" + i), KEY, 2, i, 2, i % 2 * 7L));
    }
    EtcdSnapshot.Auth auth =
        new EtcdSnapshot.Auth(true, 2, users, Map.of(Bytes.utf8("root"), Bytes.wrap(role)));
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    EtcdSnapshot state = new EtcdSnapshot(30, entries, LEASES, auth);
    ((SnapshotWriter) call("etcd.snapshot.SnapshotWriter.new", state, 512)).writeTo(out);
    byte[] pages = Arrays.copyOf(out.toByteArray(), out.size() - SHA_BYTES);
    KeySpaceState keySpace = new KeySpaceState(1, 2, List.of(), true, List.of(KeyRange.all()));
    return List.of(
        Parser.ofBytes("etcd-snapshot", List.of(pages), input -> snapshot(input, pages.length))
            .orFrom(choices -> overwritten(pages, choices)),
        Parser.ofBytes(
            "etcd-state",
            List.of(StateCodec.encode(keySpace).toArray()),
            input -> StateCodec.decodeState(stored(input))),
        Parser.ofBytes(
            "etcd-users",
            List.of(StateCodec.encode(AuthState.EMPTY.addUser(user).addRole("root")).toArray()),
            input -> StateCodec.decodeAuth(stored(input))));
  }

  /// Pages have their places, so most changes must move nothing.
  private static byte[] overwritten(byte[] pages, Choices choices) {
    byte[] changed = pages.clone();
    do {
      int at = choices.below(pages.length - Long.BYTES);
      byte[] word = Arrays.copyOfRange(pages, at, at + Long.BYTES);
      byte[] damaged = new Damage(choices, List.of(word)).ofBytes();
      System.arraycopy(damaged, 0, changed, at, Math.min(damaged.length, Long.BYTES));
    } while (!choices.onceIn(3));
    return changed;
  }

  /// A file of whole pages needs no checksum.
  private static Object snapshot(byte[] input, int length) throws Throwable {
    Object pages = Arrays.copyOf(input, Math.max(length, input.length / 512 * 512));
    try (SnapshotReader reader = (SnapshotReader) call("etcd.snapshot.SnapshotReader.of", pages)) {
      return List.copyOf(reader.state().entries());
    }
  }

  private static Optional<Entry> stored(byte[] value) {
    return Optional.of(new Entry(KEY, Bytes.wrap(value), 1, 1, 1, 0));
  }
}
