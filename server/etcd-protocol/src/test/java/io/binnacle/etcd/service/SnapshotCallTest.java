package io.binnacle.etcd.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.binnacle.etcd.auth.AuthState;
import io.binnacle.etcd.keyspace.ApiObjects;
import io.binnacle.etcd.keyspace.ClientIdentity;
import io.binnacle.etcd.keyspace.KeySpace;
import io.binnacle.etcd.keyspace.ObjectAccess;
import io.binnacle.etcd.message.EtcdError;
import io.binnacle.etcd.message.EtcdException;
import io.binnacle.etcd.message.ResponseHeaders;
import io.binnacle.etcd.snapshot.SnapshotReader;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.tck.storage.ReferenceStore;
import io.etcd.jetcd.api.SnapshotResponse;
import io.etcd.jetcd.api.User;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SnapshotCallTest {
  private static final ClientIdentity ROOT = new ClientIdentity("root", ObjectAccess.STORED, "", 0);
  private static final ApiObjects NEVER_DECODED =
      _ -> {
        throw new AssertionError("an object was decoded");
      };

  private final ReferenceStore store = new ReferenceStore(System::nanoTime, Duration.ofHours(1));
  private final KeySpace keySpace =
      new KeySpace(store, Optional.of(NEVER_DECODED), Clock.systemUTC());
  private final SnapshotCall call = new SnapshotCall(keySpace, store, new ResponseHeaders(1, 2));
  private final List<SnapshotResponse> responses = new ArrayList<>();

  @TempDir private Path folder;

  @BeforeEach
  void fill() throws Exception {
    store.start();
    put("/etcd/keys/large", "x".repeat(100_000));
    put("/registry/secrets/a/b", "k8s:enc:");
    put("/binnacle/own", "");
  }

  @AfterEach
  void close() {
    store.close();
  }

  private long put(String key, String value) throws StorageException {
    return store.commit(Commit.create(Bytes.utf8(key), Bytes.utf8(value))).revision();
  }

  private List<String> receivedKeys() throws Exception {
    ByteString file = ByteString.copyFrom(responses.stream().map(r -> r.getBlob()).toList());
    assertThat(responses.getFirst().getRemainingBytes())
        .isEqualTo(file.size() - responses.getFirst().getBlob().size());
    try (SnapshotReader reader =
        SnapshotReader.open(Files.write(folder.resolve("snapshot"), file.toByteArray()))) {
      assertThat(reader.hasChecksum()).isTrue();
      assertThat(reader.state().revision())
          .isEqualTo(responses.getFirst().getHeader().getRevision());
      return reader.state().entries().stream().map(Entry::key).map(Bytes::utf8).toList();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"STORED", "DECODED"})
  void objectsAreAsTheyAreStored(ObjectAccess access) throws Exception {
    call.run(new ClientIdentity("someone", access, "", 0), responses::add);

    assertThat(receivedKeys()).containsExactly("/registry/secrets/a/b", "large");
  }

  @Test
  void noClientGetsASnapshotWithoutTheObjects() {
    assertThatThrownBy(
            () -> call.run(new ClientIdentity("root", ObjectAccess.NONE, "", 0), responses::add))
        .hasMessage(EtcdError.PERMISSION_DENIED.text());
  }

  @Test
  void aThirdDownloadAtATimeIsRejected() {
    assertThatThrownBy(() -> call.run(ROOT, _ -> download(_ -> download(responses::add))))
        .hasMessage(EtcdError.TOO_MANY_REQUESTS.text());
    assertThat(responses).isEmpty();
  }

  private void download(SnapshotCall.Sender sender) throws EtcdException {
    try {
      call.run(ROOT, sender);
    } catch (StorageException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void writesAndCompactionsDuringTheDownloadChangeNothing() throws Exception {
    call.run(
        ROOT,
        response -> {
          responses.add(response);
          try {
            store.maintenance().compact(put("/etcd/keys/" + responses.size(), "later"));
          } catch (StorageException e) {
            throw new AssertionError(e);
          }
        });

    assertThat(responses).hasSizeGreaterThan(3);
    assertThat(receivedKeys()).containsExactly("/registry/secrets/a/b", "large");
  }

  @Test
  void withAuthenticationItIsForRootAlone() throws Exception {
    AuthState auth =
        AuthState.EMPTY
            .addUser(User.newBuilder().setName(ByteString.copyFromUtf8("root")).build())
            .addUser(User.newBuilder().setName(ByteString.copyFromUtf8("app")).build())
            .grantRole("root", "root")
            .enable(new Random(1));
    keySpace.write(
        ClientIdentity.SERVER,
        (_, mutation) -> {
          mutation.setAuth(auth);
          return applied -> applied;
        });

    assertThatThrownBy(
            () -> call.run(new ClientIdentity("app", ObjectAccess.STORED, "", 0), responses::add))
        .isInstanceOfSatisfying(
            EtcdException.class,
            e ->
                assertThat(e.status().getDescription())
                    .isEqualTo(EtcdError.PERMISSION_DENIED.text()));
    assertThat(responses).isEmpty();
    call.run(ROOT, responses::add);
    assertThat(receivedKeys()).containsExactly("/registry/secrets/a/b", "large");
  }
}
