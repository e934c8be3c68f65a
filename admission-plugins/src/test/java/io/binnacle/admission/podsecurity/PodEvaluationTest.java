package io.binnacle.admission.podsecurity;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.admission.FakeAdmission;
import io.binnacle.admission.Notation;
import io.binnacle.admission.Requests;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.spi.Meters;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.Namespace;
import io.binnacle.views.core.v1.Pod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleSupplier;
import org.junit.jupiter.api.Test;

class PodEvaluationTest {
  private static final String PREFIX = "pod-security.kubernetes.io/";
  private static final NamespacePolicy DEFAULTS =
      new NamespacePolicy(
          LevelVersion.PRIVILEGED, LevelVersion.PRIVILEGED, LevelVersion.PRIVILEGED);

  private final FakeAdmission admission = new FakeAdmission();
  private final Counters counters = new Counters();

  /// Notes the increments of counters, each by its name and the values of its labels.
  private static final class Counters implements Meters {
    private final List<String> increments = new ArrayList<>();

    @Override
    public Counter counter(String name, String... tags) {
      StringBuilder text = new StringBuilder(name);
      for (int i = 1; i < tags.length; i += 2) {
        text.append(' ').append(tags[i]);
      }
      return _ -> increments.add(text.toString());
    }

    @Override
    public Timer timer(String name, String... tags) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void gauge(String name, DoubleSupplier value, String... tags) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void counter(String name, DoubleSupplier total, String... tags) {}

    @Override
    public Timer timer(String name, List<Duration> buckets, String... tags) {
      return timer(name, tags);
    }

    @Override
    public InfoMetric info(String name, String label, String... tags) {
      return _ -> {};
    }
  }

  private Verdict evaluate(String labels, String spec) {
    return evaluate(labels, spec, PodSource.POD);
  }

  private Verdict evaluate(String labels, String spec, PodSource source) {
    ObjectValue namespace = Notation.object("{metadata: {labels: " + labels + "}}");
    ObjectValue pod = Notation.object("{metadata: {name: p}, spec: " + spec + "}");
    KubernetesVersion served = KubernetesRelease.DEFAULT.defaults().version();
    return new PodEvaluation(
            new PodSecurityStandards(served), new PodSecurityMetrics(served, counters))
        .evaluate(
            PodTemplate.of(Pod.of(pod)),
            PolicyLabels.of(Namespace.of(namespace), DEFAULTS),
            Requests.create(GroupVersionResource.core("pods"), pod),
            admission,
            source);
  }

  @Test
  void violationsOfTheAuditedLevelAreNoted() {
    Verdict verdict =
        evaluate(
            "{%1$saudit: baseline, %1$saudit-version: v1.30}".formatted(PREFIX), "{hostPID: true}");

    assertThat(verdict).isEqualTo(Verdict.allowed());
    assertThat(admission.annotations)
        .containsEntry(PREFIX + "enforce-policy", "privileged:latest")
        .containsEntry(
            PREFIX + "audit-violations",
            "would violate PodSecurity \"baseline:v1.30\": host namespaces (hostPID=true)")
        .hasSize(2);
    assertThat(counters.increments)
        .containsExactly(
            "pod_security_evaluations allow privileged latest enforce create pod ",
            "pod_security_evaluations deny baseline v1.30 audit create pod ");
  }

  @Test
  void anInvalidLevelThatIsStoredAlreadyIsTheStrictest() {
    Verdict verdict = evaluate("{%senforce: strict}".formatted(PREFIX), "{hostPID: true}");

    assertThat(verdict).isInstanceOf(Verdict.Denied.class);
    assertThat(admission.annotations)
        .containsEntry(PREFIX + "enforce-policy", "restricted:latest")
        .containsEntry(
            PREFIX + "error",
            "Failed to parse policy: metadata.labels[pod-security.kubernetes.io/enforce]: Invalid"
                + " value: \"strict\": must be one of privileged, baseline, restricted");
    assertThat(counters.increments)
        .containsExactly(
            "pod_security_errors false create pod ",
            "pod_security_evaluations deny restricted latest enforce create pod ");
  }

  @Test
  void aRejectedPodIsAuditedButGetsNoWarning() {
    Verdict verdict =
        evaluate(
            "{%1$senforce: baseline, %1$saudit: baseline}".formatted(PREFIX), "{hostPID: true}");

    assertThat(verdict).isInstanceOf(Verdict.Denied.class);
    assertThat(counters.increments)
        .containsExactly(
            "pod_security_evaluations deny baseline latest enforce create pod ",
            "pod_security_evaluations deny baseline latest audit create pod ");
  }

  @Test
  void aTemplateOnlyGetsAWarning() {
    Verdict verdict =
        evaluate("{%senforce: baseline}".formatted(PREFIX), "{hostPID: true}", PodSource.WORKLOAD);

    String warning =
        "would violate PodSecurity \"baseline:latest\": host namespaces (hostPID=true)";
    assertThat(verdict).isEqualTo(new Verdict.Allowed(List.of(warning)));
    assertThat(admission.annotations).isEmpty();
  }

  @Test
  void versionsOfTheFutureAreCountedTogether() {
    evaluate(
        "{%1$senforce: baseline, %1$senforce-version: v1.99}".formatted(PREFIX),
        "{hostPID: false}");

    assertThat(counters.increments)
        .containsExactly("pod_security_evaluations allow baseline future enforce create pod ");
  }
}
