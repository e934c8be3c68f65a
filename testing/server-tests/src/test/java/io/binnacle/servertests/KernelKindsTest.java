package io.binnacle.servertests;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apis.BuiltInApis;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// What is particular to a kind belongs in its `KindDefinition`, not behind a comparison of names.
class KernelKindsTest {
  private static final Pattern LITERAL = Pattern.compile("\"([\\w.]+)[/\"]");

  /// Names that are part of the generic protocol, as they are in `k8s.io/apiserver`.
  private static final Set<String> GENERIC =
      Set.of(
          // The segment of a path, and the namespace that admission plugins get.
          "RequestInfoFactory.java: namespaces",
          "AdmissionObjectConverter.java: namespaces",
          // The attributes with which impersonation is authorized.
          "ImpersonationMode.java: serviceaccounts",
          "ImpersonationMode.java: nodes");

  @Test
  void theKernelNamesNoBuiltInKind() throws IOException {
    Set<String> names = new HashSet<>();
    for (ResourceDefinition resource : BuiltInApis.catalog().all()) {
      names.add(resource.kind().kind());
      names.add(resource.address().resource());
      names.add(resource.address().qualifiedResource());
    }
    Set<String> found = new HashSet<>();
    try (Stream<Path> files = Files.walk(Checkout.resolve("kernel/src/main/java"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        LITERAL
            .matcher(Files.readString(file))
            .results()
            .map(literal -> literal.group(1))
            .filter(names::contains)
            .forEach(name -> found.add(file.getFileName() + ": " + name));
      }
    }
    assertThat(found).containsExactlyInAnyOrderElementsOf(GENERIC);
  }
}
