package io.binnacle.compatibility.differential;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import io.binnacle.distribution.server.Served;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Plays sequences that the differential test recorded on kube-apiserver.
class RecordedSequencesIT {
  @Test
  void aSampleBehavesAsOnKubernetes(@TempDir Path folder) throws Exception {
    play(TestRun.current().sample(getClass(), table("kinds.jsonl.gz"), 20), "1.36", folder);
  }

  @Test
  @Tag(Tier.FULL)
  void clientsWatchersWebhooksAndTheAuditLogSeeWhatTheyDoOnKubernetes(@TempDir Path folder)
      throws Exception {
    List<Sequence> sequences = new ArrayList<>(table("kinds.jsonl.gz"));
    sequences.addAll(table("regressions.jsonl.gz"));
    play(sequences, "1.36", folder);
  }

  @Test
  @Tag(Tier.FULL)
  void theKindsThatKubernetes137AddsOrChangesBehaveAsTheyDoThere(@TempDir Path folder)
      throws Exception {
    List<Sequence> sequences = new ArrayList<>(table("kinds-1.37.jsonl.gz"));
    sequences.addAll(table("regressions-1.37.jsonl.gz"));
    play(sequences, "1.37", folder);
  }

  @ParameterizedTest
  @Tag(Tier.FULL)
  @ValueSource(strings = {"1.34", "1.35", "1.38"})
  void otherVersionsKeepTheirOwnRules(String version, @TempDir Path folder) throws Exception {
    play(table("regressions-" + version + ".jsonl.gz"), version, folder);
  }

  @Test
  @Tag(Tier.FULL)
  void objectsOfKubernetesUnitTestsGetTheResponsesOfKubernetes(@TempDir Path folder)
      throws Exception {
    List<String> flags = new ArrayList<>(ValidationComparison.FLAGS);
    flags.add("--kubernetes-version=1.36");
    try (Served server = ObservedServer.startBinnacle(folder, flags.toArray(String[]::new))) {
      ApiClient client = ObservedServer.administratorOf(server);
      List<Outcome> outcomes = new ArrayList<>();
      for (Sequence sequence : table("validation.jsonl.gz")) {
        List<JsonElement> responses = Responses.to(sequence.steps(), sequence.target(), client);
        outcomes.add(Outcome.ofLastResponse(sequence, responses.getLast()));
      }

      assertThat(outcomes).filteredOn(Outcome::differs).isEmpty();
    }
  }

  private static void play(List<Sequence> sequences, String version, Path folder) throws Exception {
    Queue<Outcome> outcomes = new ConcurrentLinkedQueue<>();

    try (Served server = ObservedServer.startBinnacle(folder, "--kubernetes-version=" + version);
        ObservedServer observed =
            new ObservedServer(folder, server.address(), server.authority())) {
      Schedule.run(
          sequences,
          sequence -> sequence.target().collection(),
          sequence -> outcomes.add(Outcome.of(sequence, observed)));
    }

    assertThat(outcomes).hasSameSizeAs(sequences).filteredOn(Outcome::differs).isEmpty();
  }

  private static List<Sequence> table(String name) throws IOException {
    List<Sequence> sequences =
        Sequence.read(Objects.requireNonNull(Sequence.class.getResourceAsStream(name), name));
    assertThat(sequences).as(name).isNotEmpty();
    return sequences;
  }
}
