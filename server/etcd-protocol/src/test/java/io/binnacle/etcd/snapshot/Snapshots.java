package io.binnacle.etcd.snapshot;

import com.google.protobuf.ByteString;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.value.Bytes;
import io.etcd.jetcd.api.Role;
import io.etcd.jetcd.api.User;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;

/// States and files for tests.
final class Snapshots {
  private Snapshots() {}

  /// Returns a state in which keys share revisions, and some values are empty or longer than a
  /// page.
  static EtcdSnapshot state(int keys) {
    Random random = new Random(keys);
    List<Entry> entries = new ArrayList<>();
    for (int i = 0; i < keys; i++) {
      byte[] value = new byte[i % 50 == 7 ? 9000 : i % 10 == 3 ? 0 : random.nextInt(200)];
      random.nextBytes(value);
      long revision = 2L + random.nextInt(keys);
      entries.add(
          new Entry(
              Bytes.utf8("/key/%05d".formatted(i)),
              Bytes.wrap(value),
              2,
              revision,
              1L + random.nextInt(5),
              i % 4 == 0 ? 7 : 0));
    }
    ByteString name = ByteString.copyFromUtf8("root");
    Bytes user = Bytes.wrap(User.newBuilder().setName(name).addRoles("root").build().toByteArray());
    Bytes role = Bytes.wrap(Role.newBuilder().setName(name).build().toByteArray());
    return new EtcdSnapshot(
        keys + 10L,
        entries,
        Map.of(7L, 60L, -2L, 5L),
        new EtcdSnapshot.Auth(
            /* isEnabled= */ true,
            4,
            Map.of(Bytes.utf8("root"), user),
            Map.of(Bytes.utf8("root"), role)));
  }

  static byte[] file(EtcdSnapshot state, int pageSize) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    new SnapshotWriter(state, pageSize).writeTo(out);
    return out.toByteArray();
  }

  static EtcdSnapshot read(byte[] file) throws SnapshotException {
    try (SnapshotReader reader = SnapshotReader.of(file)) {
      EtcdSnapshot state = reader.state();
      return new EtcdSnapshot(
          state.revision(), List.copyOf(state.entries()), state.leases(), state.auth());
    }
  }
}
