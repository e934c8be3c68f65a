package io.binnacle.tls;

import io.binnacle.files.ReadAccess;
import io.binnacle.spi.SpiException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Reads and writes the files of `DATA/pki` that are the same on all servers. With them each server
/// issues certificates and tokens that the others accept.
public final class SharedPkiFiles {
  private static final String FOLDER = "pki/";
  private static final List<String> NAMES =
      List.of("ca.crt", "ca.key", "peer-ca.crt", "peer-ca.key", "sa.key", "sa.pub");

  /// The files that servers of earlier releases do not have. A server that does not get them
  /// creates its own, and the cluster trusts both.
  private static final List<String> NEWER_NAMES =
      List.of("front-proxy-ca.crt", "front-proxy-ca.key");

  /// The files that exist only where Secrets, or backups, are encrypted with a generated key.
  private static final List<String> OPTIONAL_NAMES =
      List.of("secrets-encryption.yaml", "backup.key");

  /// The files that exist only where the etcd endpoint was on. The certificate is written last.
  private static final List<String> ETCD_NAMES = List.of("etcd/ca.key", "etcd/ca.crt");

  private SharedPkiFiles() {}

  private static List<String> allNames() {
    return Stream.concat(NAMES.stream(), NEWER_NAMES.stream()).toList();
  }

  /// Reads the files, by their paths below the data directory.
  ///
  /// @param directory `DATA/pki`
  /// @throws SpiException naming a missing file
  public static Map<String, String> read(Path directory) throws SpiException {
    Path rotationFile = CaRotation.file(directory);
    while (true) {
      // Files that lag behind the rotation's are completed by the server's start. Those that are
      // ahead of it could not be.
      Optional<String> rotation = Pem.readIfExists(rotationFile);
      Map<String, String> files = readAllButRotation(directory);
      if (rotation.equals(Pem.readIfExists(rotationFile))) {
        rotation.ifPresent(text -> files.put(FOLDER + CaRotation.FILE, text));
        return files;
      }
    }
  }

  private static Map<String, String> readAllButRotation(Path directory) throws SpiException {
    Map<String, String> files = new LinkedHashMap<>();
    for (String name : allNames()) {
      files.put(FOLDER + name, Pem.read(directory.resolve(name)));
    }
    for (String name : OPTIONAL_NAMES) {
      Pem.readIfExists(directory.resolve(name)).ifPresent(text -> files.put(FOLDER + name, text));
    }
    if (KeyPairFiles.of(directory, EtcdPki.CA).exist()) {
      for (String name : ETCD_NAMES) {
        files.put(FOLDER + name, Pem.read(directory.resolve(name)));
      }
    }
    return files;
  }

  /// Writes the files that this server received from another one when it joined the cluster. Only
  /// their owner can read them.
  ///
  /// @param directory `DATA/pki`
  /// @param files what [#read] returned on the other server
  /// @throws SpiException if a file is missing, or the directory belongs to another cluster
  public static void write(Path directory, Map<String, String> files) throws SpiException {
    requireWritable(directory, files);
    for (String name :
        Stream.of(allNames(), OPTIONAL_NAMES, ETCD_NAMES).flatMap(List::stream).toList()) {
      String content = files.get(FOLDER + name);
      if (content != null) {
        Pem.write(directory.resolve(name), content, ReadAccess.OWNER);
      }
    }
    String rotation = files.get(FOLDER + CaRotation.FILE);
    if (rotation == null) {
      Pem.delete(CaRotation.file(directory));
    } else {
      Pem.write(CaRotation.file(directory), rotation, ReadAccess.OWNER);
    }
  }

  /// Makes the checks of [#write], and writes nothing.
  public static void requireWritable(Path directory, Map<String, String> files)
      throws SpiException {
    for (String name : NAMES) {
      if (!files.containsKey(FOLDER + name)) {
        throw SpiException.misconfigured("the response to the join request lacks " + FOLDER + name);
      }
    }
    Optional<String> own = Pem.readIfExists(directory.resolve("ca.crt"));
    if (own.isPresent() && !shareCa(own.get(), files.getOrDefault(FOLDER + "ca.crt", ""))) {
      throw SpiException.misconfigured(
          directory + " contains the certificates of another cluster; use an empty --data-dir");
    }
  }

  /// A rotation may have gone on since an earlier attempt to join.
  private static boolean shareCa(String one, String other) throws SpiException {
    return one.equals(other) || !Collections.disjoint(CaHash.ofAll(one), CaHash.ofAll(other));
  }
}
