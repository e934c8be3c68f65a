package io.binnacle.backend.raft.peer.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.backend.raft.peer.log.ChecksummedLine;
import io.binnacle.backend.raft.peer.log.FileCorruption;
import io.binnacle.backend.raft.peer.log.LastIndexFile;
import io.binnacle.backend.raft.peer.membership.MemberIdentity;
import io.binnacle.backend.raft.peer.membership.PendingRejoin;
import io.binnacle.backend.raft.tls.TestNetwork;
import io.binnacle.spi.Entrance;
import io.binnacle.spi.PeerNetwork;
import io.binnacle.testing.Polling;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The small files of a stopped member.
class MemberMetadataTest {
  /// Format 1. Every later release must read these.
  private static final String METADATA =
      "1 00000000-0000-0001-0000-000000000002 a-01 FOUNDER 7 CAcQrAIiEAoGCgRhLTAxCgYKBGItMDI= 849f8913\n";

  private static final String LAST_INDEX =
      "0000000000001234 0000000000001236 0000000000000007 0d0873ba\n";

  private static final MemberIdentity IDENTITY =
      new MemberIdentity(new UUID(1, 2), "a-01", MemberIdentity.Origin.FOUNDER);

  private final Path directory;
  private final MemberMetadata metadata;

  MemberMetadataTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    Files.writeString(MemberMetadata.file(directory), METADATA);
    Files.writeString(LastIndexFile.path(directory), LAST_INDEX);
    metadata = MemberMetadata.read(directory).orElseThrow();
    for (MemberMetadata.Replacement original : metadata.damagedOriginals(directory)) {
      original.write();
    }
  }

  @Test
  void format1IsReadAndWritten() throws IOException {
    assertThat(metadata.identity()).isEqualTo(IDENTITY);
    assertThat(metadata.term()).isEqualTo(7);
    assertThat(metadata.configuration().orElseThrow().getIndex()).isEqualTo(300);
    assertThat(metadata.isOnlyVoter()).isFalse();
    assertThat(metadata.damagedOriginals(directory)).isEmpty();
    assertThat(new LastIndexFile(directory).index(7)).isEqualTo(4662);
    assertThat(new LastIndexFile(directory).index(8)).isEqualTo(4660);

    metadata.write(directory);
    assertThat(MemberMetadata.file(directory)).content().isEqualTo(METADATA);
  }

  @Test
  void aLaterFormatIsNotTakenForDamage() throws IOException {
    Files.write(MemberMetadata.file(directory), ChecksummedLine.encode("2 more").toByteArray());

    assertThatThrownBy(() -> StoreVerifier.identity(directory))
        .hasMessageContaining("later release");
  }

  @Test
  void everyChangedBitAndTruncationIsNoticedOrIgnored() throws Exception {
    assertAlwaysNoticed(
        metadata.ratisFiles(directory).configurationFile(),
        () ->
            new StoreVerifier(directory, IDENTITY, /* decodesSnapshots= */ false)
                .metadata()
                .equals(metadata));
    assertAlwaysNoticed(
        LastIndexFile.path(directory), () -> !new LastIndexFile(directory).isIntact());
    assertAlwaysNoticed(
        MemberMetadata.file(directory), () -> MemberMetadata.read(directory).isEmpty());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "term=6\nvotedFor=b-02\n", "term=7\nvotedFor=", "term=7\n"})
  void aMemberThatMayHaveLostItsVoteDoesNotVoteAgainInThatTerm(String damaged) throws IOException {
    Files.writeString(metadata.ratisFiles(directory).termFile(), damaged);

    assertThat(metadata.damagedOriginals(directory))
        .map(original -> original.contents().toStringUtf8())
        .containsExactly("term=7\nvotedFor=a-01\n");
  }

  @Test
  void withoutTheCopyALostVoteIsFatal() throws IOException {
    Path term = Files.writeString(metadata.ratisFiles(directory).termFile(), "");
    Files.delete(MemberMetadata.file(directory));

    assertThat(
            new StoreVerifier(directory, IDENTITY, /* decodesSnapshots= */ false).fatalFindings())
        .extracting(FileCorruption::file)
        .contains(term);
  }

  @Test
  void anInterruptedReplacementContinuesWithOneNewIdentity() throws Exception {
    PeerNetwork network = new TestNetwork("a", 1, new Entrance.Init(), SSLContext.getDefault());
    MemberReplacement replacement = new MemberReplacement(directory);
    replacement.begin(metadata);
    replacement.resume(network);
    // As after a crash before the last step.
    Files.delete(MemberIdentity.file(replacement.formerDirectory()));

    assertThat(replacement.resume(network)).map(PendingRejoin::formerId).contains("a-01");
    MemberIdentity identity = StoreVerifier.identity(directory).orElseThrow();
    assertThat(replacement.resume(network)).isPresent();

    assertThat(StoreVerifier.identity(directory)).contains(identity);
    assertThat(identity.origin()).isEqualTo(MemberIdentity.Origin.VOTER);
    assertThat(identity.member()).isNotEqualTo(IDENTITY.member());
    assertThat(metadata.damagedOriginals(replacement.formerDirectory())).isEmpty();
  }

  private static void assertAlwaysNoticed(Path file, Polling.Condition isNoticed) throws Exception {
    byte[] intact = Files.readAllBytes(file);
    try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
      for (int bit = 0; bit < intact.length * Byte.SIZE; bit++) {
        byte[] changed = intact.clone();
        changed[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
        out.seek(0);
        out.write(changed);
        assertThat(isNoticed.holds()).as("bit %d of %s", bit, file).isTrue();
      }
      for (int length = intact.length - 1; length >= 0; length--) {
        out.setLength(length);
        assertThat(isNoticed.holds()).as("%d bytes of %s", length, file).isTrue();
      }
    }
  }
}
