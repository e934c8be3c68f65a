import io.etcd.jetcd.*;
import io.etcd.jetcd.auth.Permission;
import io.etcd.jetcd.common.exception.CompactedException;
import io.etcd.jetcd.lease.LeaseKeepAliveResponse;
import io.etcd.jetcd.op.*;
import io.etcd.jetcd.options.*;
import io.etcd.jetcd.support.Observers;
import io.etcd.jetcd.watch.WatchEvent;
import io.etcd.jetcd.watch.WatchResponse;
import io.grpc.netty.GrpcSslContexts;

// Drives a server through jetcd, and prints "PASS name" or "FAIL name: why" for each case.
// Arguments: the server's URL, and the folder of its certificates.

static final long WITHIN_SECONDS = 60;

interface Case {
  void run() throws Exception;
}

String url;
Path pki;
Client client;
KV kv;
boolean failed;

void main(String[] arguments) throws Exception {
  url = arguments[0];
  pki = Path.of(arguments[1]);
  client = builder().build();
  kv = client.getKVClient();
  run("put-get-delete", this::putGetDelete);
  run("range-options", this::rangeOptions);
  run("nested-transaction", this::nestedTransaction);
  run("watch", this::watch);
  run("compaction", this::compaction);
  run("lease", this::lease);
  run("lock", this::lock);
  run("election", this::election);
  run("members-and-maintenance", this::membersAndMaintenance);
  run("users", this::users);
  System.exit(failed ? 1 : 0);
}

ClientBuilder builder() throws Exception {
  return Client.builder()
      .endpoints(url)
      .sslContext(
          GrpcSslContexts.forClient()
              .trustManager(pki.resolve("ca.crt").toFile())
              .keyManager(pki.resolve("client.crt").toFile(), pki.resolve("client.key").toFile())
              .build());
}

void run(String name, Case body) {
  try {
    body.run();
    IO.println("PASS " + name);
  } catch (Exception | AssertionError e) {
    failed = true;
    IO.println("FAIL " + name + ": " + e);
    e.printStackTrace();
  }
}

void putGetDelete() throws Exception {
  long first = put("one", "1");
  var second = done(kv.put(bytes("one"), bytes("2"), PutOption.builder().withPrevKV().build()));
  equal("1", second.getPrevKv().getValue().toString());
  KeyValue got = done(kv.get(bytes("one"))).getKvs().getFirst();
  equal(
      List.of(first, second.getHeader().getRevision(), 2L),
      List.of(got.getCreateRevision(), got.getModRevision(), got.getVersion()));
  equal("one=1", get("one", GetOption.builder().withRevision(first)));
  equal(1L, done(kv.delete(bytes("one"))).getDeleted());
  equal("", get("one", GetOption.builder()));
}

void rangeOptions() throws Exception {
  put("r/b", "1");
  long second = put("r/a", "2");
  put("r/c", "3");
  equal("r/a=2 r/b=1 r/c=3", get("r/", prefix()));
  equal("r/a= r/b=", get("r/", prefix().withKeysOnly(true).withLimit(2)));
  equal("r/a=2 r/c=3", get("r/", prefix().withMinModRevision(second).withSerializable(true)));
  GetOption.Builder sorted =
      prefix().withSortField(GetOption.SortTarget.VALUE).withSortOrder(GetOption.SortOrder.DESCEND);
  equal("r/c=3 r/a=2 r/b=1", get("r/", sorted));
  equal(3L, done(kv.get(bytes("r/"), prefix().withCountOnly(true).build())).getCount());
}

void nestedTransaction() throws Exception {
  put("t/a", "1");
  Cmp isOne = new Cmp(bytes("t/a"), Cmp.Op.EQUAL, CmpTarget.value(bytes("1")));
  Cmp exists = new Cmp(bytes("t/b"), Cmp.Op.GREATER, CmpTarget.version(0));
  Op inner =
      Op.txn(new Cmp[] {exists}, new Op[] {putOp("t/c", "then")}, new Op[] {putOp("t/c", "else")});
  equal(true, done(kv.txn().If(isOne).Then(putOp("t/a", "2"), inner).commit()).isSucceeded());
  equal(false, done(kv.txn().If(isOne).Then(putOp("t/d", "1")).commit()).isSucceeded());
  equal("t/a=2 t/c=else", get("t/", prefix()));
}

void watch() throws Exception {
  long first = put("w/a", "1");
  var seen = new LinkedBlockingQueue<String>();
  WatchOption options =
      WatchOption.builder().isPrefix(true).withPrevKV(true).withRevision(first).build();
  Consumer<WatchResponse> listener =
      response -> response.getEvents().forEach(event -> seen.add(text(event)));
  try (var _ = client.getWatchClient().watch(bytes("w/"), options, listener)) {
    equal("PUT w/a=1 after =", next(seen));
    put("w/a", "2");
    done(kv.delete(bytes("w/a")));
    equal("PUT w/a=2 after w/a=1", next(seen));
    equal("DELETE w/a= after w/a=2", next(seen));
  }
}

void compaction() throws Exception {
  long first = put("c", "1");
  long second = put("c", "2");
  done(kv.compact(second));
  GetOption old = GetOption.builder().withRevision(first).build();
  refused(kv.get(bytes("c"), old), "required revision has been compacted");
  var errors = new LinkedBlockingQueue<Throwable>();
  WatchOption options = WatchOption.builder().withRevision(first).build();
  try (var _ = client.getWatchClient().watch(bytes("c"), options, _ -> {}, errors::add)) {
    equal(second, ((CompactedException) next(errors)).getCompactedRevision());
  }
}

void lease() throws Exception {
  Lease leases = client.getLeaseClient();
  long id = grant();
  done(kv.put(bytes("l"), bytes("1"), PutOption.builder().withLeaseId(id).build()));
  var left = done(leases.timeToLive(id, LeaseOption.builder().withAttachedKeys().build()));
  equal(List.of(600L, List.of(bytes("l"))), List.of(left.getGrantedTTL(), left.getKeys()));
  equal(600L, done(leases.keepAliveOnce(id)).getTTL());
  var renewals = new LinkedBlockingQueue<LeaseKeepAliveResponse>();
  try (var _ = leases.keepAlive(id, Observers.<LeaseKeepAliveResponse>observer(renewals::add))) {
    equal(id, next(renewals).getID());
  }
  done(leases.revoke(id));
  equal("", get("l", GetOption.builder()));
  refused(leases.revoke(id), "requested lease not found");
}

void lock() throws Exception {
  io.etcd.jetcd.Lock locks = client.getLockClient();
  ByteSequence first = done(locks.lock(bytes("lock"), grant())).getKey();
  var waiting = locks.lock(bytes("lock"), grant());
  awaitKeys("lock/", 2);
  equal(false, waiting.isDone());
  done(locks.unlock(first));
  equal(done(waiting).getKey() + "=", get("lock/", prefix()));
}

void election() throws Exception {
  Election elections = client.getElectionClient();
  ByteSequence name = bytes("election");
  var anna = done(elections.campaign(name, grant(), bytes("anna"))).getLeader();
  var bert = elections.campaign(name, grant(), bytes("bert"));
  awaitKeys("election/", 2);
  done(elections.proclaim(anna, bytes("still anna")));
  equal(bytes("still anna"), done(elections.leader(name)).getKv().getValue());
  done(elections.resign(anna));
  done(bert);
  equal(bytes("bert"), done(elections.leader(name)).getKv().getValue());
  refused(elections.proclaim(anna, bytes("again")), "NotLeaderException");
}

void membersAndMaintenance() throws Exception {
  var member = done(client.getClusterClient().listMember()).getMembers().getFirst();
  equal(List.of(URI.create(url)), member.getClientURIs());
  Maintenance maintenance = client.getMaintenanceClient();
  equal(member.getId(), done(maintenance.statusMember(url)).getLeader());
  equal(List.of(), done(maintenance.listAlarms()).getAlarms());
  var snapshot = new ByteArrayOutputStream();
  done(maintenance.snapshot(snapshot));
  byte[] file = snapshot.toByteArray();
  int end = file.length - 32;
  byte[] checksum = MessageDigest.getInstance("SHA-256").digest(Arrays.copyOf(file, end));
  equal(HexFormat.of().formatHex(checksum), HexFormat.of().formatHex(file, end, file.length));
}

void users() throws Exception {
  Auth auth = client.getAuthClient();
  for (ByteSequence name : List.of(bytes("root"), bytes("anna"))) {
    done(auth.userAdd(name, bytes("secret")));
    done(auth.roleAdd(name));
    done(auth.userGrantRole(name, name));
  }
  done(auth.roleGrantPermission(bytes("anna"), bytes("u/"), bytes("u0"), Permission.Type.WRITE));
  done(auth.authEnable());
  try (Client anna = builder().user(bytes("anna")).password(bytes("secret")).build()) {
    done(anna.getKVClient().put(bytes("u/a"), bytes("1")));
    refused(anna.getKVClient().get(bytes("u/a")), "permission denied");
  }
  equal("u/a=1", get("u/", prefix()));
  done(auth.authDisable());
}

ByteSequence bytes(String text) {
  return ByteSequence.from(text, StandardCharsets.UTF_8);
}

String text(KeyValue entry) {
  return entry.getKey() + "=" + entry.getValue();
}

String text(WatchEvent event) {
  return "%s %s after %s"
      .formatted(event.getEventType(), text(event.getKeyValue()), text(event.getPrevKV()));
}

GetOption.Builder prefix() {
  return GetOption.builder().isPrefix(true);
}

Op putOp(String key, String value) {
  return Op.put(bytes(key), bytes(value), PutOption.DEFAULT);
}

long put(String key, String value) throws Exception {
  return done(kv.put(bytes(key), bytes(value))).getHeader().getRevision();
}

String get(String key, GetOption.Builder options) throws Exception {
  var entries = done(kv.get(bytes(key), options.build())).getKvs();
  return entries.stream().map(this::text).collect(Collectors.joining(" "));
}

long grant() throws Exception {
  return done(client.getLeaseClient().grant(600)).getID();
}

void awaitKeys(String start, long count) throws Exception {
  long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(WITHIN_SECONDS);
  while (done(kv.get(bytes(start), prefix().build())).getCount() != count) {
    equal(true, System.nanoTime() - deadline < 0);
    Thread.sleep(20);
  }
}

<T> T done(Future<T> future) throws Exception {
  return future.get(WITHIN_SECONDS, TimeUnit.SECONDS);
}

<T> T next(BlockingQueue<T> queue) throws Exception {
  return Objects.requireNonNull(queue.poll(WITHIN_SECONDS, TimeUnit.SECONDS), "nothing came");
}

void refused(Future<?> future, String message) throws Exception {
  try {
    throw new AssertionError("not refused: " + done(future));
  } catch (ExecutionException e) {
    if (!e.getMessage().contains(message)) {
      throw e;
    }
  }
}

void equal(Object expected, Object actual) {
  if (!expected.equals(actual)) {
    throw new AssertionError(actual + " instead of " + expected);
  }
}
