package io.binnacle.controllers.replicaset;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.views.apps.v1.ReplicaSet;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.Condition;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReplicaStatusTest {
  @Test
  void reportsAFailedDeletionWithTheMessageOfKubernetes() {
    SpiException failure = new SpiException(ErrorKind.CALLER, "Forbidden", "denied");
    ReplicaSet updated =
        new ReplicaStatus(
                new ReplicaSet(), ReplicaCounts.of(List.of(new Pod())), List.of(), Instant.EPOCH)
            .update(/* reportsTerminating= */ true, Optional.of(failure));
    assertThat(Conditions.find(updated, "ReplicaFailure").map(Condition::message))
        .contains("unable to delete pods: denied");
  }
}
