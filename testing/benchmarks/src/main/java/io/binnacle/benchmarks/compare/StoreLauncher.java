package io.binnacle.benchmarks.compare;

import io.binnacle.benchmarks.LoopbackCertificate;
import io.binnacle.launcher.ServerJvm;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Starts the stores that are compared: etcd, embedded in the program built from
/// `testing/benchmarks/go/etcd`, and one of Binnacle's.
final class StoreLauncher {
  private final CompareOptions options;
  private final Path folder;

  /// @param folder the directory for the data of all stores
  StoreLauncher(CompareOptions options, Path folder) {
    this.options = options;
    this.folder = folder;
  }

  /// @param through how etcd's clients reach their member: `loopback`, or `calls` within the
  ///   process
  BenchmarkedStore startEtcd(String through) throws IOException {
    List<String> addresses = new ArrayList<>();
    for (int i = 0; i < options.members(); i++) {
      addresses.add(name(i) + "=https://" + LoopbackNetwork.address(LoopbackNetwork.freePort()));
    }
    List<MemberProcess> members = new ArrayList<>();
    try {
      for (int i = 0; i < options.members(); i++) {
        List<String> command =
            List.of(
                options.etcd().toAbsolutePath().toString(),
                "-dir",
                folder.resolve("etcd-" + through).resolve(name(i)).toString(),
                "-through",
                through,
                "-name",
                name(i),
                "-cluster",
                String.join(",", addresses));
        members.add(MemberProcess.launch("etcd " + name(i), command, folder));
      }
      for (MemberProcess member : members) {
        member.awaitReady();
      }
      return new BenchmarkedStore("etcd, " + through, members, options.leaderOnly());
    } catch (IOException e) {
      close(members);
      throw e;
    }
  }

  BenchmarkedStore startBinnacleStore() throws IOException, InterruptedException {
    List<MemberProcess> members = new ArrayList<>();
    try {
      if (options.members() == 1) {
        members.add(startMember(options.store(), List.of()));
      } else {
        startCluster(members);
      }
      return new BenchmarkedStore(options.store(), members, options.leaderOnly());
    } catch (IOException e) {
      close(members);
      throw e;
    }
  }

  private void startCluster(List<MemberProcess> members) throws IOException, InterruptedException {
    String certificate = LoopbackCertificate.create(folder).file().toString();
    List<String> startedMembers = new ArrayList<>();
    for (int i = 0; i < options.members(); i++) {
      int port = LoopbackNetwork.freePort();
      List<String> arguments = new ArrayList<>(List.of(certificate, name(i), String.valueOf(port)));
      if (i > 0) {
        arguments.add(members.getFirst().ask("cluster"));
        arguments.add(String.join(",", startedMembers));
      }
      members.add(startMember(name(i), arguments));
      startedMembers.add(name(i) + "=" + LoopbackNetwork.address(port));
    }
    String voters = members.getFirst().ask("voters");
    if (!voters.equals(String.valueOf(options.members()))) {
      throw new IOException("only " + voters + " of " + options.members() + " members are voters");
    }
  }

  private MemberProcess startMember(String name, List<String> arguments) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(ServerJvm.COMPILER_OPTIONS);
    command.addAll(options.jvmFlags());
    command.addAll(
        List.of(
            "-cp",
            absolute(System.getProperty("java.class.path")),
            "io.binnacle.benchmarks.Main",
            "compare",
            "side",
            options.store(),
            folder.resolve(options.store()).resolve(name).toString()));
    command.addAll(arguments);
    MemberProcess member = MemberProcess.launch(options.store() + " " + name, command, folder);
    try {
      member.awaitReady();
      return member;
    } catch (IOException e) {
      member.close();
      throw e;
    }
  }

  private static String name(int member) {
    return "m" + member;
  }

  private static String absolute(String path) {
    List<String> parts = new ArrayList<>();
    for (String part : path.split(File.pathSeparator, -1)) {
      parts.add(Path.of(part).toAbsolutePath().toString());
    }
    return String.join(File.pathSeparator, parts);
  }

  private static void close(List<MemberProcess> members) throws IOException {
    for (MemberProcess member : members) {
      member.close();
    }
  }
}
