package io.binnacle.manifests;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Reads a path that may be a cluster dump. Collectors add files of their own to the objects, and
/// whoever receives a dump cannot export it again, so those files are skipped. Among manifests that
/// someone has written, they are mistakes.
final class DumpReading implements ManifestProblem.Handler {
  private final ManifestProblem.Handler strict;
  private final List<ManifestProblem> foreign = new ArrayList<>();

  private DumpReading(Consumer<String> warnings) {
    this.strict = ManifestProblem.Handler.failingAtFirstError(warnings);
  }

  static List<ManifestObject> read(ManifestFiles files, Path path, Consumer<String> warnings)
      throws SpiException {
    DumpReading reading = new DumpReading(warnings);
    List<ManifestObject> objects = files.read(path, reading);
    if (objects.stream().noneMatch(ManifestObject::isExported)) {
      if (!reading.foreign.isEmpty()) {
        throw new ManifestException(ErrorKind.CALLER, reading.foreign.getFirst());
      }
      return objects;
    }
    // Such as the `SupportBundle` that states a bundle's version.
    objects.stream()
        .filter(object -> !object.value().has("metadata"))
        .forEach(object -> warnings.accept(skipped(object.place())));
    reading.foreign.stream().map(each -> skipped(each.place())).distinct().forEach(warnings);
    return objects.stream().filter(object -> object.value().has("metadata")).toList();
  }

  private static String skipped(ManifestProblem.Place place) {
    return place.file() + ": skipped what is not a Kubernetes object";
  }

  @Override
  public void report(ManifestProblem problem) throws ManifestException {
    strict.report(problem);
  }

  @Override
  public void reportForeign(ManifestProblem problem) {
    foreign.add(problem);
  }
}
