package io.binnacle.etcd.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag(Suite.FUZZ)
class DamagedSnapshotTest {
  private static final int PAGE = 512;
  private static final long SEED = TestRun.current().seed(DamagedSnapshotTest.class, 1);

  private final EtcdSnapshot state = Snapshots.state(100);
  private final Random random = new Random(SEED);
  private final IntPredicate rounds = TestRun.current().rounds(1_500, 100_000);

  @Test
  void withItsChecksumEveryDamageIsNoticed() throws Exception {
    byte[] whole = Snapshots.file(state, PAGE);
    for (int i = 0; rounds.test(i); i++) {
      byte[] damaged = damage(whole);
      boolean lacksOnlyChecksum = damaged.length == whole.length - EtcdSchema.CHECKSUM_BYTES;
      if (!Arrays.equals(damaged, whole) && !lacksOnlyChecksum) {
        assertThatThrownBy(() -> Snapshots.read(damaged), "damage %d of seed %d", i, SEED)
            .isInstanceOf(SnapshotException.class);
      }
    }
  }

  /// Nothing tells a changed value from the right one, or a part of a tree from the whole. Other
  /// lost pages are noticed.
  @Test
  void withoutAChecksumDamageIsRejectedOrChangesFewKeys() throws Exception {
    byte[] whole = withoutChecksum(state);
    int root = new String(whole, StandardCharsets.ISO_8859_1).lastIndexOf("key") + "key".length();
    int refused = 0;
    int i = 0;
    for (; rounds.test(i); i++) {
      try {
        byte[] damaged = damage(whole);
        int keys = Snapshots.read(damaged).entries().size();
        if (damaged[root] == whole[root]) {
          assertThat(state.entries().size() - keys)
              .as("keys lost by damage %d of seed %d", i, SEED)
              .isBetween(0, 1);
        }
      } catch (SnapshotException e) {
        refused++;
      } catch (RuntimeException e) {
        throw new AssertionError("damage " + i + " of seed " + SEED, e);
      }
    }
    assertThat(refused).isGreaterThan(i / 3);
  }

  @Test
  void aLeafThatHasLostItsCountIsRejected() throws Exception {
    ByteBuffer file = ByteBuffer.wrap(withoutChecksum(state)).order(ByteOrder.LITTLE_ENDIAN);
    file.putShort(firstPage(file, BoltFormat.LEAF_PAGE) * PAGE + 10, (short) 0);

    assertThatThrownBy(() -> Snapshots.read(file.array())).hasMessageContaining("does not count");
  }

  @Test
  void aBranchThatLeadsToItselfIsRejected() throws Exception {
    ByteBuffer file = ByteBuffer.wrap(withoutChecksum(state)).order(ByteOrder.LITTLE_ENDIAN);
    int page = firstPage(file, BoltFormat.BRANCH_PAGE);
    file.putLong(page * PAGE + BoltFormat.PAGE_HEADER_BYTES + 8, page);

    assertThatThrownBy(() -> Snapshots.read(file.array()))
        .hasMessage("it is damaged: page " + page + " is used twice");
  }

  private static int firstPage(ByteBuffer file, short type) {
    int page = 0;
    while (file.getLong(page * PAGE) != page || file.getShort(page * PAGE + 8) != type) {
      page++;
    }
    return page;
  }

  private static byte[] withoutChecksum(EtcdSnapshot state) throws Exception {
    byte[] file = Snapshots.file(state, PAGE);
    return Arrays.copyOf(file, file.length - EtcdSchema.CHECKSUM_BYTES);
  }

  private byte[] damage(byte[] whole) {
    byte[] file = whole.clone();
    ByteBuffer numbers = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN);
    int pages = file.length / PAGE;
    int page = random.nextInt(pages) * PAGE;
    // The header and the first elements.
    int field = page + 4 * random.nextInt(24);
    IntConsumer flip = at -> file[at] = (byte) (file[at] ^ (1 << random.nextInt(8)));
    switch (random.nextInt(9)) {
      case 0 -> flip.accept(random.nextInt(file.length));
      case 1 -> flip.accept(field + random.nextInt(4));
      case 2 -> numbers.putInt(field, random.nextBoolean() ? -1 : Integer.MAX_VALUE);
      case 3 -> numbers.putInt(field, random.nextInt(pages));
      case 4 -> numbers.putInt(field, random.nextInt());
      case 5 -> Arrays.fill(file, page, page + PAGE, (byte) 0);
      case 6 -> System.arraycopy(whole, random.nextInt(pages) * PAGE, file, page, PAGE);
      case 7 -> {
        return Arrays.copyOf(file, page);
      }
      default -> {
        return Arrays.copyOf(file, random.nextInt(file.length));
      }
    }
    return file;
  }
}
