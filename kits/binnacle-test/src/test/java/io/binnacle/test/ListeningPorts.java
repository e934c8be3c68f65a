package io.binnacle.test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the ports at which this process or one of its descendants listens. A port that they have
/// closed may belong to any other process a moment later.
final class ListeningPorts {
  private static final Path TABLES = Path.of("/proc/self/net");
  private static final String LISTENING = "0A";
  private static final int ADDRESS_COLUMN = 1;
  private static final int STATE_COLUMN = 3;
  private static final int INODE_COLUMN = 9;

  private ListeningPorts() {}

  /// Where the operating system does not tell who listens, the ports of all processes count.
  static Set<Integer> among(Set<Integer> ports) throws IOException {
    if (!Files.isDirectory(TABLES)) {
      return ports.stream().filter(ListeningPorts::isOpen).collect(Collectors.toSet());
    }
    Set<String> own = openFiles();
    Set<Integer> found = new HashSet<>();
    for (Path table : List.of(TABLES.resolve("tcp"), TABLES.resolve("tcp6"))) {
      for (String row : Files.exists(table) ? Files.readAllLines(table) : List.<String>of()) {
        String[] columns = row.strip().split(" +", -1);
        if (columns[STATE_COLUMN].equals(LISTENING)
            && own.contains("socket:[" + columns[INODE_COLUMN] + "]")) {
          found.add(Integer.parseInt(columns[ADDRESS_COLUMN].split(":", -1)[1], 16));
        }
      }
    }
    found.retainAll(ports);
    return found;
  }

  private static Set<String> openFiles() throws IOException {
    ProcessHandle self = ProcessHandle.current();
    Set<String> names = new HashSet<>();
    for (ProcessHandle process : Stream.concat(Stream.of(self), self.descendants()).toList()) {
      try (Stream<Path> links = Files.list(Path.of("/proc/" + process.pid() + "/fd"))) {
        for (Path link : links.toList()) {
          names.add(targetOf(link));
        }
      } catch (NoSuchFileException ended) {
        // It has no files any more.
      }
    }
    return names;
  }

  private static String targetOf(Path link) throws IOException {
    try {
      return Files.readSymbolicLink(link).toString();
    } catch (NoSuchFileException closed) {
      return "";
    }
  }

  private static boolean isOpen(int port) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.isConnected();
    } catch (IOException e) {
      return false;
    }
  }
}
