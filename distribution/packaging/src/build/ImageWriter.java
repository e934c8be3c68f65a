import com.google.cloud.tools.jib.api.Containerizer;
import com.google.cloud.tools.jib.api.Jib;
import com.google.cloud.tools.jib.api.TarImage;
import com.google.cloud.tools.jib.api.buildplan.AbsoluteUnixPath;
import com.google.cloud.tools.jib.api.buildplan.FileEntriesLayer;
import com.google.cloud.tools.jib.api.buildplan.FilePermissions;
import com.google.cloud.tools.jib.api.buildplan.ImageFormat;
import com.google.cloud.tools.jib.api.buildplan.Platform;
import com.google.cloud.tools.jib.api.buildplan.Port;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Writes the OCI image as an archive, from the folders of the scripts `common-files` and
/// `image-system`.
final class ImageWriter {
  /// As in `image/etc/passwd`. Kubernetes' `runAsNonRoot` needs numbers.
  private static final String USER = "65532:65532";

  private static final String VOLUME = "/var/lib/binnacle";
  private static final String RUNTIME = "/usr/lib/binnacle/runtime";

  private final Path target;

  /// The time of all files: that of the jar, without which the AOT cache does not fit it.
  private final Instant time;

  private ImageWriter(Path target) throws IOException {
    this.target = target;
    this.time =
        Files.getLastModifiedTime(target.resolve("common/usr/lib/binnacle/binnacle.jar"))
            .toInstant();
  }

  /// @param arguments the folder of the build; the version
  public static void main(String[] arguments) throws Exception {
    new ImageWriter(Path.of(arguments[0])).write(arguments[1]);
  }

  private void write(String version) throws Exception {
    Path cache = target.resolve("jib-cache");
    TarImage archive = TarImage.at(target.resolve("binnacle-image.tar"));
    // Jib finds a cached layer by the time of its files, which is the same in every build.
    deleteFolder(cache);
    Jib.fromScratch()
        .setFormat(ImageFormat.OCI)
        .setPlatforms(Set.of(new Platform(architecture(), "linux")))
        .setCreationTime(time)
        .addFileEntriesLayer(systemLayer())
        .addFileEntriesLayer(layer("runtime", "common", path -> path.startsWith(RUNTIME)).build())
        .addFileEntriesLayer(layer("binnacle", "common", path -> !path.startsWith(RUNTIME)).build())
        .setUser(USER)
        .setEntrypoint("/usr/bin/binnacle")
        .setWorkingDirectory(AbsoluteUnixPath.get(VOLUME))
        .addVolume(AbsoluteUnixPath.get(VOLUME))
        .addExposedPort(Port.tcp(6443))
        .addExposedPort(Port.tcp(2380))
        .addEnvironmentVariable("PATH", "/usr/bin:/bin:" + RUNTIME + "/bin")
        .addEnvironmentVariable("LANG", "C.UTF-8")
        // The root of a volume is often open to a group, and may hold lost+found.
        .addEnvironmentVariable("BINNACLE_DATA_DIR", VOLUME + "/data")
        .addEnvironmentVariable("BINNACLE_BIND_ADDRESS", "0.0.0.0")
        .addLabel("org.opencontainers.image.title", "Binnacle")
        .addLabel("org.opencontainers.image.version", version)
        .containerize(
            Containerizer.to(archive.named("binnacle:" + version))
                .setOfflineMode(true)
                .setBaseImageLayersCache(cache)
                .setApplicationLayersCache(cache));
    deleteFolder(cache);
  }

  private FileEntriesLayer systemLayer() throws IOException, GeneralSecurityException {
    Path anyFolder = target;
    return layer("system", "image-system", _ -> true)
        .addEntry(
            writeTrustStore(),
            AbsoluteUnixPath.get(RUNTIME + "/lib/security/cacerts"),
            FilePermissions.DEFAULT_FILE_PERMISSIONS,
            time)
        .addEntry(anyFolder, AbsoluteUnixPath.get("/tmp"), mode("777"), time)
        .addEntry(anyFolder, AbsoluteUnixPath.get(VOLUME), mode("700"), time, USER)
        .build();
  }

  private static FilePermissions mode(String octal) {
    return FilePermissions.fromOctalString(octal);
  }

  /// Returns a layer with those files of a folder whose paths in the image are wanted.
  private FileEntriesLayer.Builder layer(String name, String folder, Predicate<String> isWanted)
      throws IOException {
    Path root = target.resolve(folder);
    FileEntriesLayer.Builder layer = FileEntriesLayer.builder().setName(name);
    for (Path file : files(root)) {
      String path = "/" + root.relativize(file);
      if (isWanted.test(path)) {
        layer.addEntry(
            file,
            AbsoluteUnixPath.get(path),
            FilePermissions.fromPosixFilePermissions(Files.getPosixFilePermissions(file)),
            time);
      }
    }
    return layer;
  }

  /// Writes the public authorities of Debian's `ca-certificates` in the form that Java reads.
  private Path writeTrustStore() throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    CertificateFactory certificates = CertificateFactory.getInstance("X.509");
    for (Path file : files(target.resolve("image-packages/files/usr/share/ca-certificates"))) {
      try (var in = Files.newInputStream(file)) {
        store.setCertificateEntry(
            "authority-" + store.size(), certificates.generateCertificate(in));
      }
    }
    Path file = target.resolve("image-packages/cacerts");
    try (OutputStream out = Files.newOutputStream(file)) {
      store.store(out, "changeit".toCharArray());
    }
    return file;
  }

  /// The runtime is this machine's, and OCI names architectures as Go does.
  private static String architecture() {
    String name = System.getProperty("os.arch");
    return name.equals("aarch64") ? "arm64" : name;
  }

  private static List<Path> files(Path folder) throws IOException {
    try (Stream<Path> paths = Files.walk(folder)) {
      return paths.filter(Files::isRegularFile).sorted().toList();
    }
  }

  private static void deleteFolder(Path folder) throws IOException {
    if (Files.exists(folder)) {
      try (Stream<Path> paths = Files.walk(folder)) {
        for (Path path : paths.toList().reversed()) {
          Files.delete(path);
        }
      }
    }
  }
}
