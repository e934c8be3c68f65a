package io.binnacle.backend.raft.peer.membership;

import io.binnacle.backend.raft.machine.MemberRegistry;
import io.binnacle.backend.raft.machine.RegisteredMember;
import io.binnacle.backend.raft.peer.log.FileBuffer;
import io.binnacle.backend.raft.peer.log.ReplacementFile;
import io.binnacle.files.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/// Keeps a copy of the member registry in a file. The members need each other's addresses to elect
/// a leader, but the registry in the log is known only when there is a leader. Thread-safe.
public final class MemberAddressFile {
  private static final String FILE = "peers";

  private final Path file;
  private volatile SortedMap<String, RegisteredMember> members;

  /// A damaged file counts as empty: the other members report their addresses when they connect.
  public MemberAddressFile(Path directory) throws IOException {
    this.file = directory.resolve(FILE);
    this.members = read().orElseGet(TreeMap::new);
  }

  /// Returns empty if the file is damaged.
  private Optional<SortedMap<String, RegisteredMember>> read() throws IOException {
    SortedMap<String, RegisteredMember> found = new TreeMap<>();
    Optional<ByteString> text = FileBuffer.readSmall(file);
    if (text.isEmpty()) {
      return Files.exists(file) ? Optional.empty() : Optional.of(found);
    }
    for (String line : text.get().toStringUtf8().lines().toList()) {
      String[] parts = line.split("\t", -1);
      if (parts.length == 3) {
        found.put(parts[0], new RegisteredMember(parts[1], parts[2]));
      }
    }
    return encode(found).equals(text.get()) ? Optional.of(found) : Optional.empty();
  }

  public Path path() {
    return file;
  }

  /// Returns whether the file has the members that were last read or saved.
  public synchronized boolean isIntact() throws IOException {
    return read().equals(Optional.of(members));
  }

  /// Writes those members to the file in a directory.
  public synchronized void writeTo(Path directory) throws IOException {
    ReplacementFile.replace(directory.resolve(FILE), encode(members)::writeTo);
  }

  Optional<RegisteredMember> find(String member) {
    return Optional.ofNullable(members.get(member));
  }

  public Map<String, RegisteredMember> members() {
    return members;
  }

  /// Returns whether the file contains another address for a member.
  public boolean hasMoved(String member, String address) {
    return find(member)
        .map(RegisteredMember::address)
        .filter(stored -> !stored.isEmpty() && !stored.equals(address))
        .isPresent();
  }

  /// Returns whether the file contains other members than this one.
  public boolean knowsOthers(String self) {
    return members.keySet().stream().anyMatch(member -> !member.equals(self));
  }

  public synchronized void save(MemberRegistry registry) throws IOException {
    if (registry.members().equals(members)) {
      return;
    }
    DurableFile.writePrivate(file, encode(registry.members())::writeTo);
    members = registry.members();
  }

  private static ByteString encode(SortedMap<String, RegisteredMember> members) {
    StringBuilder text = new StringBuilder();
    members.forEach(
        (id, member) ->
            text.append(String.join("\t", id, member.name(), member.address())).append('\n'));
    return ByteString.copyFromUtf8(text.toString());
  }
}
