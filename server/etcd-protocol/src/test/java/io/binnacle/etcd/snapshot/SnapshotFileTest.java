package io.binnacle.etcd.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.provider.ValueSource;
import java.util.stream.IntStream;
import com.google.protobuf.ByteString;
import io.binnacle.etcd.snapshot.BoltWriter.Row;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.value.Bytes;
import io.etcd.jetcd.api.KeyValue;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotFileTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({"0, 4096", "1, 4096", "3000, 512", "3000, 4096", "300, 65536"})
  void writtenDataIsReadBack(int keys, int pageSize) throws Exception {
    EtcdSnapshot state = Snapshots.state(keys);
    Path file = Files.write(folder.resolve("snapshot"), Snapshots.file(state, pageSize));

    assertThat(file).hasSize(new SnapshotWriter(state, pageSize).size());
    try (SnapshotReader reader = SnapshotReader.open(file)) {
      assertThat(reader.hasChecksum()).isTrue();
      assertThat(reader.state()).isEqualTo(state);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2100, 4200, 5100, 8300})
  void valuesThatFitPagesBadlyWasteLittleSpace(int valueBytes) throws Exception {
    List<Entry> entries =
        IntStream.range(1000, 1300)
            .mapToObj(
                i -> new Entry(Bytes.utf8("/" + i), Bytes.wrap(new byte[valueBytes]), i, i, 1, 0))
            .toList();
    EtcdSnapshot state = new EtcdSnapshot(2000, entries, Map.of(), EtcdSnapshot.Auth.NONE);

    byte[] file = Snapshots.file(state, 4096);

    assertThat(file.length).isLessThan(entries.size() * valueBytes * 5 / 4);
    assertThat(Snapshots.read(file)).isEqualTo(state);
  }

  @Test
  void theLastChangeOfEachKeyCounts() throws Exception {
    byte[] file =
        withoutChecksum(
            List.of(
                put(2, 0, "deleted", 2, 1),
                put(2, 1, "changed", 2, 1),
                put(2, 2, "again", 2, 1),
                deletion(3, 0, "deleted"),
                deletion(3, 1, "again"),
                put(4, 0, "changed", 2, 2),
                put(5, 0, "again", 5, 1)),
            List.of());

    EtcdSnapshot state = Snapshots.read(file);

    assertThat(state.revision()).isEqualTo(5);
    assertThat(state.entries())
        .containsExactly(
            new Entry(Bytes.utf8("again"), Bytes.utf8("at 5"), 5, 5, 1, 0),
            new Entry(Bytes.utf8("changed"), Bytes.utf8("at 4"), 2, 4, 2, 0));
    try (SnapshotReader reader = SnapshotReader.of(file)) {
      assertThat(reader.hasChecksum()).isFalse();
    }
  }

  @Test
  void aCompactionOrEtcdutlRaisesTheRevision() throws Exception {
    Row key = put(2, 0, "key", 2, 1);
    Row compaction =
        Row.of(Bytes.utf8("scheduledCompactRev").toArray(), EtcdSchema.revision(9, 0, false));
    Row raised = Row.of(EtcdSchema.revision(1000, 0, false), new byte[0]);

    EtcdSnapshot compacted = Snapshots.read(withoutChecksum(List.of(key), List.of(compaction)));
    EtcdSnapshot restored = Snapshots.read(withoutChecksum(List.of(key, raised), List.of()));

    assertThat(compacted.revision()).isEqualTo(9);
    assertThat(restored.revision()).isEqualTo(1000);
    assertThat(restored.entries()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "'', it is empty",
    "1f8b0800, compressed with gzip",
    "424e434c424b55500001, a Binnacle backup",
    "7b7d, does not start with a bbolt header"
  })
  void otherFilesAreNamed(String content, String reason) throws Exception {
    Path file = Files.write(folder.resolve("other"), HexFormat.of().parseHex(content));

    assertThatThrownBy(() -> SnapshotReader.open(file).close())
        .isInstanceOf(SnapshotException.class)
        .hasMessageContainingAll("not an etcd snapshot", reason);
  }

  private static Row put(long main, long sub, String key, long created, long version) {
    return Row.of(
        EtcdSchema.revision(main, sub, false),
        KeyValue.newBuilder()
            .setKey(ByteString.copyFromUtf8(key))
            .setValue(ByteString.copyFromUtf8("at " + main))
            .setCreateRevision(created)
            .setModRevision(main)
            .setVersion(version)
            .build()
            .toByteArray());
  }

  private static Row deletion(long main, long sub, String key) {
    return Row.of(
        EtcdSchema.revision(main, sub, true),
        KeyValue.newBuilder().setKey(ByteString.copyFromUtf8(key)).build().toByteArray());
  }

  private static byte[] withoutChecksum(List<Row> keys, List<Row> meta) throws IOException {
    Map<String, List<Row>> buckets = new HashMap<>(Map.of("key", keys, "meta", meta));
    List.of("lease", "auth", "authUsers", "authRoles").forEach(n -> buckets.put(n, List.of()));
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    new BoltWriter(4096, buckets).writeTo(out);
    return out.toByteArray();
  }
}
