package io.binnacle.backend.raft.peer.membership;

import io.binnacle.backend.raft.channel.PeerConnections;
import io.binnacle.backend.raft.peer.call.CallKind;
import io.binnacle.spi.storage.Release;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Tells other members which release this one runs, and asks them for theirs. Thread-safe.
///
/// Members are asked each time, because a stored answer could be outdated after a rollback.
public final class MemberReleases {
  private static final long ANSWER_MILLIS = 1000;
  private static final Executor VIRTUAL_THREADS =
      task -> Thread.ofVirtual().name("raft-release").start(task);

  private final String ownName;
  private final Supplier<List<String>> others;
  private final UnaryOperator<String> names;
  private final PeerConnections connections;
  private volatile Release own = new Release("unknown", Set.of());

  /// @param others returns the ids of the other members
  /// @param names returns the name of the member with an id
  public MemberReleases(
      String ownName,
      Supplier<List<String>> others,
      UnaryOperator<String> names,
      PeerConnections connections) {
    this.ownName = ownName;
    this.others = others;
    this.names = names;
    this.connections = connections;
  }

  /// Sets the release of this member. Must be called before the member starts.
  public void setOwn(Release release) {
    own = release;
  }

  /// Returns the releases of all members by their names; empty for a member that does not answer.
  public Map<String, Optional<Release>> askAll() {
    Map<String, CompletableFuture<Optional<Release>>> pending = new TreeMap<>();
    for (String member : others.get()) {
      pending.put(names.apply(member), ask(member));
    }
    Map<String, Optional<Release>> releases = new TreeMap<>();
    pending.forEach((name, answer) -> releases.put(name, answer.join()));
    releases.put(ownName, Optional.of(own));
    return releases;
  }

  private CompletableFuture<Optional<Release>> ask(String member) {
    // On another thread, since a call blocks while it connects.
    return CompletableFuture.supplyAsync(
            () ->
                CallKind.RELEASE
                    .request(connections, member)
                    .orTimeout(ANSWER_MILLIS, TimeUnit.MILLISECONDS)
                    .handle(
                        (body, failure) ->
                            failure == null ? decode(body) : Optional.<Release>empty())
                    .join(),
            VIRTUAL_THREADS)
        .completeOnTimeout(Optional.empty(), ANSWER_MILLIS, TimeUnit.MILLISECONDS);
  }

  /// Returns the answer to another member's call.
  public byte[] answer() throws IOException {
    Release release = own;
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeUTF(release.version());
      out.writeInt(release.features().size());
      for (String feature : release.features()) {
        out.writeUTF(feature);
      }
    }
    return bytes.toByteArray();
  }

  /// Ignores what follows the features, so that later releases can tell more.
  private static Optional<Release> decode(byte[] answer) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(answer))) {
      String version = in.readUTF();
      Set<String> features = new HashSet<>();
      for (int left = in.readInt(); left > 0; left--) {
        features.add(in.readUTF());
      }
      return Optional.of(new Release(version, features));
    } catch (IOException truncated) {
      return Optional.empty();
    }
  }
}
