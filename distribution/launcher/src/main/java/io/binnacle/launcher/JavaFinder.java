package io.binnacle.launcher;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/**
 * Finds an installed Java of a minimum version, by the {@code release} file of each installation.
 *
 * <p>First tries the environment variables (BINNACLE_JAVA_HOME, JAVA_HOME and its variants). Then
 * searches the usual installation folders, and selects the lowest version that is sufficient.
 */
public final class JavaFinder {
  private final Map<String, String> environment;
  private final String userHome;
  private final File root;

  /** In tests, {@code root} is a folder that stands for the root directory of the file system. */
  JavaFinder(Map<String, String> environment, String userHome, File root) {
    this.environment = environment;
    this.userHome = userHome;
    this.root = root;
  }

  /** Returns a finder for this machine and user. */
  public static JavaFinder ofThisMachine() {
    return new JavaFinder(System.getenv(), System.getProperty("user.home", ""), new File("/"));
  }

  /** Returns the {@code java} command of a Java of version {@code minimumVersion} or later. */
  public Optional<File> find(int minimumVersion) {
    for (File candidate : homesFromEnvironment()) {
      if (version(candidate) >= minimumVersion && command(candidate).isPresent()) {
        return command(candidate);
      }
    }
    File best = null;
    int bestVersion = Integer.MAX_VALUE;
    for (File candidate : homesInUsualFolders()) {
      int version = version(candidate);
      if (version >= minimumVersion && version < bestVersion && command(candidate).isPresent()) {
        best = candidate;
        bestVersion = version;
      }
    }
    return best == null ? Optional.empty() : command(best);
  }

  private List<File> homesFromEnvironment() {
    List<String> names =
        new ArrayList<>(Arrays.asList("BINNACLE_JAVA_HOME", "JAVA_HOME", "JAVA_HOME_25"));
    // GitHub's runners and others set a variable for each installed Java: JAVA_HOME_25_X64.
    List<String> others = new ArrayList<>(environment.keySet());
    Collections.sort(others);
    for (String name : others) {
      if (name.startsWith("JAVA_HOME_") || name.startsWith("JDK_")) {
        names.add(name);
      }
    }
    List<File> homes = new ArrayList<>();
    for (String name : names) {
      String value = environment.get(name);
      if (value != null && !value.isEmpty()) {
        homes.add(new File(value));
      }
    }
    return homes;
  }

  private List<File> homesInUsualFolders() {
    List<File> homes = new ArrayList<>();
    for (String folder :
        Arrays.asList(
            "usr/lib/jvm", "usr/lib64/jvm", "usr/java", "usr/local/java", "opt", "opt/java")) {
      homes.addAll(children(new File(root, folder)));
    }
    for (String folder :
        Arrays.asList(
            ".sdkman/candidates/java",
            ".jdks",
            ".local/share/mise/installs/java",
            ".asdf/installs/java")) {
      homes.addAll(children(new File(userHome, folder)));
    }
    List<File> bundles = new ArrayList<>();
    bundles.addAll(children(new File(root, "Library/Java/JavaVirtualMachines")));
    bundles.addAll(children(new File(userHome, "Library/Java/JavaVirtualMachines")));
    // Homebrew links its JDKs into neither of these.
    for (String prefix : Arrays.asList("opt/homebrew/opt", "usr/local/opt")) {
      for (File formula : children(new File(root, prefix))) {
        if (formula.getName().startsWith("openjdk")) {
          bundles.add(new File(formula, "libexec/openjdk.jdk"));
        }
      }
    }
    for (File bundle : bundles) {
      homes.add(new File(bundle, "Contents/Home"));
    }
    for (String variable : Arrays.asList("ProgramFiles", "ProgramW6432", "LOCALAPPDATA")) {
      String programs = environment.get(variable);
      if (programs != null) {
        for (String vendor :
            Arrays.asList(
                "Java",
                "Eclipse Adoptium",
                "Microsoft",
                "Zulu",
                "Amazon Corretto",
                "BellSoft",
                "Programs/Eclipse Adoptium")) {
          homes.addAll(children(new File(programs, vendor)));
        }
      }
    }
    return homes;
  }

  private static List<File> children(File folder) {
    File[] children = folder.listFiles(File::isDirectory);
    if (children == null) {
      return Collections.emptyList();
    }
    Arrays.sort(children);
    return Arrays.asList(children);
  }

  /** Returns the feature version from the {@code release} file; 0 if there is none. */
  private static int version(File javaHome) {
    Properties release = new Properties();
    try (InputStream in = new FileInputStream(new File(javaHome, "release"))) {
      release.load(in);
      String text = release.getProperty("JAVA_VERSION", "0").replace("\"", "");
      return Integer.parseInt(
          (text.startsWith("1.") ? text.substring(2) : text).split("[^0-9]", -1)[0]);
    } catch (IOException | IllegalArgumentException | ArrayIndexOutOfBoundsException e) {
      return 0;
    }
  }

  /** Returns the {@code java} command of an installation, if it can be executed. */
  private static Optional<File> command(File javaHome) {
    for (String name : Arrays.asList("bin/java", "bin/java.exe")) {
      File command = new File(javaHome, name);
      if (command.isFile() && command.canExecute()) {
        return Optional.of(command);
      }
    }
    return Optional.empty();
  }
}
