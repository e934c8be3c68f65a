package io.binnacle.etcd.keyspace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.etcd.auth.AuthState;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.value.Bytes;
import io.etcd.jetcd.api.AlarmMember;
import io.etcd.jetcd.api.AlarmType;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Format 1 of what is below `/etcd/` in the store. Every later release reads these bytes.
class StoredFormatTest {
  private static Optional<Entry> entry(Bytes key, String hex, long storeLease) {
    return Optional.of(
        new Entry(key, Bytes.wrap(HexFormat.of().parseHex(hex)), 2, 3, 2, storeLease));
  }

  @Test
  void aValueFollowsTheIdOfItsLease() {
    Entry stored = entry(Bytes.utf8("/etcd/keys/k"), "000000000000002a" + "76", 7).orElseThrow();

    assertThat(StoreKeys.clientEntry(stored))
        .isEqualTo(new Entry(Bytes.utf8("k"), Bytes.utf8("v"), 2, 3, 2, 42));
    assertThat(
            StoreKeys.put(
                Bytes.utf8("k"), Bytes.utf8("v"), Optional.of(new LeaseRecord(42, 60, 7))))
        .isEqualTo(new Change.Put(stored.key(), stored.value(), 7));
  }

  @Test
  void aLeaseHasItsIdInTheKey() {
    Entry stored =
        entry(Bytes.utf8("/etcd/leases/fffffffffffffffb"), "000000000000003c", 7).orElseThrow();
    LeaseRecord lease = new LeaseRecord(-5, 60, 7);

    assertThat(StoreKeys.leaseRecord(stored)).isEqualTo(lease);
    assertThat(StoreKeys.put(lease)).isEqualTo(new Change.Put(stored.key(), stored.value(), 7));
  }

  @Test
  void theState() throws Exception {
    Optional<Entry> stored =
        entry(
            Bytes.utf8("/etcd/state"),
            "0801" + "1009" + "1802" + "220408051001" + "2801" + "32060a0161120162" + "32030a0178",
            0);
    KeySpaceState state =
        new KeySpaceState(
            9,
            2,
            List.of(AlarmMember.newBuilder().setMemberID(5).setAlarm(AlarmType.NOSPACE).build()),
            /* locked= */ true,
            List.of(KeyRange.prefix(Bytes.utf8("a")), KeyRange.all().from(Bytes.utf8("x"))));

    assertThat(StateCodec.decodeState(stored)).isEqualTo(state);
    assertThat(new Change.Put(StoreKeys.STATE, StateCodec.encode(state), 0))
        .isEqualTo(new Change.Put(stored.orElseThrow().key(), stored.orElseThrow().value(), 0));
  }

  @Test
  void usersAndRoles() throws Exception {
    Optional<Entry> stored =
        entry(
            Bytes.utf8("/etcd/auth"),
            "0801" + "1001" + "1a016b" + "22060a01751a0172" + "2a030a0172",
            0);

    AuthState auth = StateCodec.decodeAuth(stored);

    assertThat(auth.enabled()).isTrue();
    assertThat(auth.tokenKey().toStringUtf8()).isEqualTo("k");
    assertThat(auth.user("u").getRolesList()).containsExactly("r");
    assertThat(auth.roles()).containsOnlyKeys("r");
    assertThat(new Change.Put(StoreKeys.AUTH, StateCodec.encode(auth), 0))
        .isEqualTo(new Change.Put(stored.orElseThrow().key(), stored.orElseThrow().value(), 0));
  }

  @Test
  void aLaterFormatIsRejected() {
    assertThatThrownBy(() -> StateCodec.decodeState(entry(StoreKeys.STATE, "0802", 0)))
        .hasMessage(
            "cannot read /etcd/state: it was written by a newer release; upgrade this server");
  }
}
