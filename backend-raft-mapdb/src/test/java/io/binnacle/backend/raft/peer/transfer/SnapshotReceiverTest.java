package io.binnacle.backend.raft.peer.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.backend.raft.channel.CallHandler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotReceiverTest {
  private static final byte[] TAKEN =
      InstallSnapshotReplyProto.newBuilder()
          .setResult(InstallSnapshotResult.SUCCESS)
          .build()
          .toByteArray();

  @TempDir private Path group = Path.of("unset");

  private final List<Integer> taken = new ArrayList<>();
  private boolean full;
  private boolean deposed;

  @SuppressWarnings("NullAway.Init")
  private SnapshotReceiver receiver;

  @AfterEach
  void close() {
    receiver.close();
  }

  @Test
  void aPieceThatComesAgainIsTakenOnce() {
    open();
    assertThat(send("first", 0)).isEqualTo("taken");
    assertThat(send("first", 1)).isEqualTo("taken");
    assertThat(send("first", 1)).isEqualTo("taken");
    assertThat(send("first", 2)).isEqualTo("taken");
    assertThat(taken).containsExactly(0, 1, 2);
  }

  @Test
  void twoPiecesThatWereUnderWayWhenTheConnectionBrokeAreTakenOnceAndInOrder() {
    open();
    send("first", 0);
    assertThat(send("first", 2)).contains("does not have the previous chunks");
    assertThat(send("first", 1)).isEqualTo("taken");
    assertThat(send("first", 2)).isEqualTo("taken");
    assertThat(send("first", 1)).isEqualTo("taken");
    assertThat(send("first", 2)).isEqualTo("taken");
    assertThat(taken).containsExactly(0, 1, 2);
  }

  @Test
  void aLeaderThatWasDeposedContinuesWhenItIsElectedAgain() {
    open();
    send("first", 0);
    deposed = true;
    assertThat(send("first", 1)).isEqualTo("something else");
    deposed = false;
    assertThat(send("first", 1)).isEqualTo("taken");
    assertThat(taken).containsExactly(0, 1);
  }

  @Test
  void aPieceOfAnUnknownTransferIsRejected() {
    open();
    assertThat(send("first", 1)).contains("does not have the previous chunks");
    assertThat(taken).isEmpty();
  }

  @Test
  void aTransferThatFailsLeavesNothing() {
    open();
    send("first", 0);
    assertThat(received()).containsExactly("snapshot-first");
    assertThat(receiver.progress().orElseThrow()).contains("1 of 3 MB");
    full = true;
    assertThat(send("first", 1)).contains("No space left");
    assertThat(received()).isEmpty();
    assertThat(receiver.progress()).isEmpty();
  }

  @Test
  void aTransferRemovesTheFilesOfThePreviousOne() {
    open();
    send("first", 0);
    send("second", 0);
    assertThat(received()).containsExactly("snapshot-second");
  }

  private void open() {
    receiver = new SnapshotReceiver(this::take, new ReceivedSnapshotFiles(group), () -> 7);
  }

  /// Stands in for the log's library, which gathers the pieces in a directory of the transfer's.
  private void take(InstallSnapshotRequestProto request, CallHandler.Answer answer) {
    try {
      SnapshotChunkProto piece = request.getSnapshotChunk();
      if (full) {
        answer.fail("No space left on device");
        return;
      }
      if (deposed) {
        answer.send(
            InstallSnapshotReplyProto.newBuilder()
                .setResult(InstallSnapshotResult.NOT_LEADER)
                .build()
                .toByteArray());
        return;
      }
      Path directory = group.resolve("tmp").resolve("snapshot-" + piece.getRequestId());
      Files.createDirectories(directory);
      Files.write(
          directory.resolve("piece-" + piece.getRequestIndex()),
          piece.getFileChunks(0).getData().toByteArray());
      taken.add(piece.getRequestIndex());
      answer.send(TAKEN);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String send(String transfer, int index) {
    SnapshotChunkProto piece =
        SnapshotChunkProto.newBuilder()
            .setTermIndex(TermIndexProto.newBuilder().setTerm(1).setIndex(100))
            .setRequestId(transfer)
            .setRequestIndex(index)
            .setTotalSize(3_000_000)
            .setDone(index == 2)
            .addFileChunks(
                FileChunkProto.newBuilder()
                    .setOffset(index * 1_000_000L)
                    .setData(ByteString.copyFrom(new byte[1_000_000])))
            .build();
    List<String> answers = new ArrayList<>();
    receiver.receive(
        "leader",
        InstallSnapshotRequestProto.newBuilder().setSnapshotChunk(piece).build().toByteArray(),
        new CallHandler.Answer() {
          @Override
          public void send(byte[] body) {
            answers.add(Arrays.equals(body, TAKEN) ? "taken" : "something else");
          }

          @Override
          public void fail(String why) {
            answers.add(why);
          }
        });
    assertThat(answers).hasSize(1);
    return answers.getFirst();
  }

  private List<String> received() {
    String[] names = group.resolve("tmp").toFile().list();
    return names == null ? List.of() : List.of(names);
  }
}
