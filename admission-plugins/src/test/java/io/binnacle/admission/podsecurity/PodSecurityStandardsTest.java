package io.binnacle.admission.podsecurity;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.admission.Notation;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.core.v1.Pod;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Compares the controls with what kube-apiserver allows and forbids in all versions. The README
/// beside the table `controls.txt` explains it.
class PodSecurityStandardsTest {
  private static final String ALLOWED = "allowed";
  private static final int NEWEST = 37;
  private static final ObjectValue SPEC =
      Notation.object(
          "{securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}},"
              + " containers: [{name: a}]}");
  private static final ObjectValue CONTAINER =
      Notation.object(
          "{image: i, securityContext: {allowPrivilegeEscalation: false,"
              + " capabilities: {drop: [ALL]}}}");

  /// A row of the table.
  ///
  /// @param baseline the answers by the first minor version that has them
  /// @param restricted the same for the other level
  record Row(String changes, TreeMap<Long, String> baseline, TreeMap<Long, String> restricted) {
    Row(String changes) {
      this(changes, new TreeMap<>(), new TreeMap<>());
      baseline.put(0L, ALLOWED);
      restricted.put(0L, ALLOWED);
    }

    void add(String line) {
      String[] columns = line.strip().split(" ", 3);
      long minor = PolicyVersion.parse(columns[1]).orElseThrow().minor();
      if (!columns[0].equals("restricted")) {
        baseline.put(minor, columns[2]);
      }
      if (!columns[0].equals("baseline")) {
        restricted.put(minor, columns[2]);
      }
    }

    @Override
    public String toString() {
      return changes;
    }
  }

  static List<Row> rows() throws IOException {
    List<Row> rows = new ArrayList<>();
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(
                Objects.requireNonNull(
                    PodSecurityStandardsTest.class.getResourceAsStream("controls.txt")),
                StandardCharsets.UTF_8))) {
      for (String line : lines.lines().toList()) {
        if (line.startsWith("{")) {
          rows.add(new Row(line));
        } else if (line.startsWith("  ")) {
          rows.getLast().add(line);
        }
      }
    }
    return rows;
  }

  @ParameterizedTest
  @MethodSource("rows")
  void everyVersionForbidsWhatItForbidsUpstream(Row row) {
    PodTemplate pod = PodTemplate.of(Pod.of(pod(Notation.object(row.changes()))));
    for (long minor = 0; minor <= NEWEST; minor++) {
      PolicyVersion version = new PolicyVersion(minor);
      assertThat(answer(NEWEST, Level.BASELINE, version, pod))
          .as("baseline %s", version)
          .isEqualTo(row.baseline().floorEntry(minor).getValue());
      assertThat(answer(NEWEST, Level.RESTRICTED, version, pod))
          .as("restricted %s", version)
          .isEqualTo(row.restricted().floorEntry(minor).getValue());
    }
    assertThat(answer(NEWEST, Level.PRIVILEGED, PolicyVersion.LATEST, pod)).isEqualTo(ALLOWED);
  }

  @ParameterizedTest
  @ValueSource(ints = {36, NEWEST})
  void laterVersionsAreTheServedOne(int served) throws Exception {
    for (Row row : rows()) {
      PodTemplate pod = PodTemplate.of(Pod.of(pod(Notation.object(row.changes()))));
      for (PolicyVersion version : List.of(new PolicyVersion(served + 1L), PolicyVersion.LATEST)) {
        assertThat(answer(served, Level.RESTRICTED, version, pod))
            .isEqualTo(row.restricted().floorEntry((long) served).getValue());
      }
    }
  }

  private static String answer(int served, Level level, PolicyVersion version, PodTemplate pod) {
    List<Violation> violations =
        new PodSecurityStandards(new KubernetesVersion(1, served, 0))
            .violations(new LevelVersion(level, version), pod);
    return violations.isEmpty() ? ALLOWED : Violation.details(violations);
  }

  private static ObjectValue pod(ObjectValue changes) {
    ObjectValue container =
        merged(CONTAINER, changes.object("container").orElse(ObjectValue.empty()));
    ObjectValue spec = merged(SPEC, changes.without("container").without("annotations"));
    for (String field : List.of("initContainers", "containers")) {
      Stream<Value> containers =
          spec.items(field).stream().map(own -> merged(container, (ObjectValue) own));
      spec = spec.with(field, new ListValue(containers.toList()));
    }
    return ObjectValue.of("spec", spec)
        .withAt(
            changes.object("annotations").orElse(ObjectValue.empty()), "metadata", "annotations");
  }

  /// Returns an object after a JSON merge patch.
  private static ObjectValue merged(ObjectValue target, ObjectValue patch) {
    ObjectValue result = target;
    for (String name : patch.names()) {
      Value value = patch.get(name).orElseThrow();
      if (value instanceof NullValue) {
        result = result.without(name);
      } else if (value instanceof ObjectValue object) {
        result = result.with(name, merged(result.object(name).orElse(ObjectValue.empty()), object));
      } else {
        result = result.with(name, value);
      }
    }
    return result;
  }
}
