package io.binnacle.backend.raft.peer.membership;

import io.binnacle.backend.raft.machine.MemberRegistry;
import io.binnacle.backend.raft.machine.RegisteredMember;
import io.binnacle.files.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Keeps a copy of the member registry in a file. The members need each other's addresses to elect
/// a leader, but the registry in the log is known only when there is a leader. Thread-safe.
public final class MemberAddressFile {
  private static final String FILE = "peers";

  private final Path file;
  private volatile SortedMap<String, RegisteredMember> members;

  /// @throws IOException naming the file when it cannot be read
  public MemberAddressFile(Path directory) throws IOException {
    this.file = directory.resolve(FILE);
    this.members = Files.exists(file) ? read(file) : new TreeMap<>();
  }

  private static SortedMap<String, RegisteredMember> read(Path file) throws IOException {
    SortedMap<String, RegisteredMember> members = new TreeMap<>();
    for (String line : Files.readAllLines(file)) {
      String[] parts = line.split("\t", -1);
      if (parts.length != 3) {
        throw new IOException(
            file + " has an invalid line: expected a member ID, a name and an address");
      }
      members.put(parts[0], new RegisteredMember(parts[1], parts[2]));
    }
    return members;
  }

  Optional<RegisteredMember> find(String member) {
    return Optional.ofNullable(members.get(member));
  }

  Map<String, RegisteredMember> members() {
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

  synchronized void save(MemberRegistry registry) throws IOException {
    if (registry.members().equals(members)) {
      return;
    }
    List<String> lines = new ArrayList<>();
    for (Map.Entry<String, RegisteredMember> member : registry.members().entrySet()) {
      lines.add(
          member.getKey() + "\t" + member.getValue().name() + "\t" + member.getValue().address());
    }
    String text = String.join("\n", lines) + (lines.isEmpty() ? "" : "\n");
    DurableFile.writePrivate(file, text);
    members = registry.members();
  }
}
