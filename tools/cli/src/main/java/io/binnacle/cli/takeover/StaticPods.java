package io.binnacle.cli.takeover;

import io.binnacle.files.FileErrors;
import io.binnacle.server.options.ObjectFile;
import io.binnacle.settings.upstream.Program;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the manifests of a control plane's static Pods, such as those that kubeadm writes.
public final class StaticPods {
  private static final Pattern VARIABLE = Pattern.compile("\\$\\((\\w+)\\)");

  private final List<OldProgram> programs = new ArrayList<>();
  private Optional<String> version = Optional.empty();

  private StaticPods() {}

  /// @throws SpiException naming the file that cannot be used
  public static OldControlPlane read(Path directory) throws SpiException {
    StaticPods found = new StaticPods();
    for (Path file : manifestsIn(directory)) {
      ObjectFile.read(file, found::addPod);
    }
    return OldControlPlane.of(
        directory.toString(), found.programs, found.version, /* isExact= */ true);
  }

  /// As the kubelet, takes every file that is not hidden.
  private static List<Path> manifestsIn(Path directory) throws SpiException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(Files::isRegularFile)
          .filter(file -> !String.valueOf(file.getFileName()).startsWith("."))
          .filter(file -> file.toFile().length() > 0)
          .sorted()
          .toList();
    } catch (IOException e) {
      throw SpiException.misconfigured(directory + ": cannot be read: " + FileErrors.reason(e));
    }
  }

  private StaticPods addPod(ObjectValue pod) throws SpiException {
    for (ObjectValue container : pod.objects("spec", "containers")) {
      Map<String, String> variables = new HashMap<>();
      for (ObjectValue variable : container.objects("env")) {
        // The Pod has the machine's network, and no address stands for the machine's default one.
        Optional<String> address =
            variable
                .text("valueFrom", "fieldRef", "fieldPath")
                .filter(field -> field.matches("status\\.(pod|host)IP"))
                .map(_ -> "");
        variable
            .text("value")
            .or(() -> address)
            .ifPresent(value -> variables.put(variable.text("name").orElse(""), value));
      }
      List<String> words = wordsOf(container, variables);
      // A wrapper such as go-runner can come first.
      for (int i = 0; i < words.size(); i++) {
        Optional<Program> program =
            words.get(i).startsWith("-") ? Optional.empty() : Program.of(words.get(i));
        if (program.isPresent()) {
          programs.add(
              OldProgram.parse(
                  program.get(),
                  words.subList(i + 1, words.size()),
                  variables,
                  mounts(pod, container)));
          if (program.get() == Program.API_SERVER) {
            version = container.text("image").flatMap(OldControlPlane::versionIn);
          }
          break;
        }
      }
    }
    return this;
  }

  private static List<String> wordsOf(ObjectValue container, Map<String, String> variables) {
    return Stream.concat(container.texts("command").stream(), container.texts("args").stream())
        .map(
            word ->
                VARIABLE
                    .matcher(word)
                    .replaceAll(
                        found ->
                            Matcher.quoteReplacement(
                                variables.getOrDefault(found.group(1), found.group()))))
        .toList();
  }

  private static Map<String, String> mounts(ObjectValue pod, ObjectValue container) {
    Map<String, String> mounts = new HashMap<>();
    for (ObjectValue mount : container.objects("volumeMounts")) {
      pod.objects("spec", "volumes").stream()
          .filter(volume -> volume.text("name").equals(mount.text("name")))
          .flatMap(volume -> volume.text("hostPath", "path").stream())
          .map(path -> path + "/" + mount.text("subPath").orElse(""))
          .forEach(path -> mount.text("mountPath").ifPresent(inside -> mounts.put(inside, path)));
    }
    return mounts;
  }
}
