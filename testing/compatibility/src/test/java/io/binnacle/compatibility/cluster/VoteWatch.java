package io.binnacle.compatibility.cluster;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;

/// Watches which term and vote each member has on its disk. A server that goes back to an earlier
/// term, or takes back a vote, could help to elect two leaders at once.
final class VoteWatch implements AutoCloseable {
  private static final long POLL_MILLIS = 20;

  private final Violations violations;
  private final Map<String, Vote> last = new HashMap<>();
  private final Set<String> suspended = new HashSet<>();

  /// By server, what its file had after the last damage, which need not be a vote that it cast.
  private final Map<String, Vote> afterDamage = new HashMap<>();

  private final Thread thread;
  private volatile boolean closed;

  /// @param candidate who got the vote; empty when nobody did
  private record Vote(long term, String candidate) {}

  VoteWatch(List<Server> servers, Violations violations) {
    this.violations = violations;
    this.thread = Thread.ofVirtual().name("votes").start(() -> watch(servers));
  }

  private void watch(List<Server> servers) {
    try {
      while (!closed) {
        for (Server server : servers) {
          look(server.name(), server.data());
        }
        Thread.sleep(POLL_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Ignores a server while its files are damaged.
  synchronized void suspend(String server) {
    suspended.add(server);
  }

  /// The repaired server may have lost whom it voted for, but not its term or that it has voted.
  synchronized void resume(String server, Path data) throws IOException {
    read(data.resolve("store/log")).ifPresent(vote -> afterDamage.put(server, vote));
    suspended.remove(server);
  }

  /// Compares what a server has on its disk with what it had as the same member. A server that
  /// joins anew is another member, which has not voted.
  ///
  /// @param data its data directory
  synchronized void look(String server, Path data) {
    Optional<String> member = member(data);
    if (member.isEmpty() || suspended.contains(server)) {
      return;
    }
    try {
      Optional<Vote> vote = read(data.resolve("store/log"));
      if (vote.isPresent() && member.equals(member(data))) {
        judge(server, member.get(), vote.get());
      }
    } catch (IOException | UncheckedIOException e) {
      // The directory may be removed while it is read.
      if (member.equals(member(data))) {
        violations.add(server + " has a vote that cannot be read: " + e);
      }
    }
  }

  /// The file that names the member is the first of its directory to be written, and to be removed.
  private static Optional<String> member(Path data) {
    try {
      return Optional.of(Files.readString(data.resolve("store/member")));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static Optional<Vote> read(Path groups) throws IOException {
    if (!Files.isDirectory(groups)) {
      return Optional.empty();
    }
    try (Stream<Path> all = Files.list(groups)) {
      for (Path group : (Iterable<Path>) all::iterator) {
        Path file = group.resolve("current/raft-meta");
        if (Files.exists(file)) {
          return Optional.of(vote(file));
        }
      }
    }
    return Optional.empty();
  }

  private static Vote vote(Path file) throws IOException {
    Properties content = new Properties();
    try (Reader reader = Files.newBufferedReader(file, StandardCharsets.ISO_8859_1)) {
      content.load(reader);
    }
    return new Vote(
        Long.parseLong(content.getProperty("term")), content.getProperty("votedFor", ""));
  }

  private void judge(String server, String member, Vote now) {
    boolean mayBeDamaged = now.equals(afterDamage.get(server));
    Vote before = mayBeDamaged ? last.get(member) : last.put(member, now);
    if (before == null) {
      return;
    }
    if (now.term() < before.term()) {
      violations.add(
          server
              + " went back from term "
              + before.term()
              + " to "
              + now.term()
              + ", a rename is lost");
    } else if (now.term() == before.term()
        && !before.candidate().isEmpty()
        && (mayBeDamaged
            ? now.candidate().isEmpty()
            : !now.candidate().equals(before.candidate()))) {
      violations.add(
          server + " forgot its vote for " + before.candidate() + " in term " + now.term());
    }
  }

  @Override
  public void close() throws IOException {
    closed = true;
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
