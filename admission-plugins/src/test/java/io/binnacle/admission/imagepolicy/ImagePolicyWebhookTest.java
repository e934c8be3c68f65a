package io.binnacle.admission.imagepolicy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.admission.FakeAdmission;
import io.binnacle.admission.Notation;
import io.binnacle.admission.Requests;
import io.binnacle.admission.imagepolicy.ImagePolicySettings.ImagePolicy;
import io.binnacle.apimachinery.FakePluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.spi.webhook.ReviewClient;
import io.binnacle.spi.webhook.WebhookClient.CallFailure;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImagePolicyWebhookTest {
  private static final GroupVersionResource PODS = GroupVersionResource.core("pods");
  private static final Path KUBECONFIG = Path.of("webhook.yaml");

  private final FakeAdmission admission = new FakeAdmission();
  private Instant now = Instant.EPOCH;
  private int calls;

  /// The webhook's answer; empty when it cannot be reached.
  private ObjectValue status = Notation.object("{allowed: true}");

  private ImagePolicyWebhook started(ImagePolicy settings) throws SpiException {
    ImagePolicyWebhook plugin = new ImagePolicyWebhook(settings, new Server());
    plugin.start();
    return plugin;
  }

  private static ImagePolicy settings(long allowTtl, long denyTtl, boolean defaultAllow) {
    return new ImagePolicy(KUBECONFIG, allowTtl, denyTtl, 0, defaultAllow);
  }

  private boolean allows(ImagePolicyWebhook plugin, String image) {
    ObjectValue pod =
        Notation.object(
            "{metadata: {name: x, namespace: ns}, spec: {containers: [{image: %s}]}}"
                .formatted(image));
    return plugin.validate(Requests.create(PODS, pod).withContext(admission))
        instanceof Verdict.Allowed;
  }

  @ParameterizedTest
  @CsvSource({"true, 299, 1", "true, 300, 2", "false, 29, 1", "false, 30, 2"})
  void cachesResponsesUntilTheyExpire(boolean allowed, int seconds, int expectedCalls)
      throws Exception {
    status = ObjectValue.of("allowed", Value.of(allowed));
    ImagePolicyWebhook plugin = started(settings(0, 0, false));

    assertThat(allows(plugin, "a")).isEqualTo(allowed);
    now = now.plusSeconds(seconds);
    assertThat(allows(plugin, "a")).isEqualTo(allowed);

    assertThat(calls).isEqualTo(expectedCalls);
  }

  @Test
  void anotherImageIsAnotherQuestionAndCachingCanBeOff() throws Exception {
    ImagePolicyWebhook plugin = started(settings(0, -1, false));
    assertThat(allows(plugin, "a")).isTrue();
    status = Notation.object("{allowed: false}");
    assertThat(allows(plugin, "b")).isFalse();
    assertThat(allows(plugin, "b")).isFalse();
    assertThat(allows(plugin, "a")).isTrue();
    assertThat(calls).isEqualTo(3);
  }

  @Test
  void defaultAllowDecidesIfTheWebhookFails() throws Exception {
    status = ObjectValue.empty();
    assertThat(allows(started(settings(0, 0, false)), "a")).isFalse();
    assertThat(admission.annotations).isEmpty();

    assertThat(allows(started(settings(0, 0, true)), "a")).isTrue();
    assertThat(admission.annotations)
        .containsEntry("imagepolicywebhook.image-policy.k8s.io/failed-open", "true");
  }

  @Test
  void theWebhookAnnotatesTheAuditLog() throws Exception {
    status = Notation.object("{allowed: true, auditAnnotations: {ticket: a}}");
    assertThat(allows(started(settings(0, 0, false)), "a")).isTrue();
    assertThat(admission.annotations)
        .containsEntry("imagepolicywebhook.image-policy.k8s.io/ticket", "a");
  }

  @Test
  void aTimeThatIsTooLongIsRejected() {
    assertThatThrownBy(() -> settings(1801, 0, false))
        .hasMessage(
            "allow-ttl: must be from 1 to 1800 seconds, 0 for the default, or -1 to disable");
  }

  /// The server, whose webhook answers with `status`.
  private final class Server implements FakePluginContext {
    @Override
    public ReviewClient reviewClient(Path kubeconfig, Duration firstPause) {
      assertThat(kubeconfig).isEqualTo(KUBECONFIG);
      assertThat(firstPause).isEqualTo(Duration.ofMillis(500));
      return (review, _) -> {
        calls++;
        if (status.isEmpty()) {
          throw new CallFailure("no connection", 503, new IllegalStateException());
        }
        return review.with("status", status);
      };
    }

    @Override
    public Clock clock() {
      InstantSource time = () -> now;
      return time.withZone(ZoneOffset.UTC);
    }
  }
}
