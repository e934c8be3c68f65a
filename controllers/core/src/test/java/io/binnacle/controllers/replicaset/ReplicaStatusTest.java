package io.binnacle.controllers.replicaset;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.meta.Conditions;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReplicaStatusTest {
  @Test
  void reportsAFailedDeletionWithTheMessageOfKubernetes() {
    SpiException failure = new SpiException(ErrorKind.CALLER, "Forbidden", "denied");
    ObjectValue updated =
        new ReplicaStatus(ObjectValue.empty(), List.of(ObjectValue.empty()), Instant.EPOCH)
            .update(ReplicaKind.REPLICA_SET, 0, Optional.of(failure));
    assertThat(Conditions.find(updated, "ReplicaFailure").flatMap(found -> found.text("message")))
        .contains("unable to delete pods: denied");
  }
}
