package com.example.myplugin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReplicaLimitTest {
  private static final GroupVersionResource DEPLOYMENTS =
      new GroupVersionResource("apps", "v1", "deployments");

  private final ReplicaLimit limit = new ReplicaLimit(3);

  private static AdmissionRequest create(long replicas) {
    return new AdmissionRequest(
        Operation.CREATE,
        new GroupVersionKind("apps", "v1", "Deployment"),
        DEPLOYMENTS,
        "",
        new ObjectKey("default", "web"),
        UserInfo.of("ann"),
        Optional.of(ObjectValue.empty().withAt(Value.of(replicas), "spec", "replicas")),
        Optional.empty(),
        ObjectValue.empty(),
        /* dryRun= */ false);
  }

  @Test
  void theLimitItselfIsAllowed() {
    assertEquals(Verdict.allowed(), limit.validate(create(3)));
  }

  @Test
  void oneMoreIsRefused() {
    Verdict.Denied denied = assertInstanceOf(Verdict.Denied.class, limit.validate(create(4)));
    assertEquals("4 replicas are too many: the limit is 3", denied.status().message());
  }

  @Test
  void scalingIsCheckedButNotStatusOrDeletion() {
    assertTrue(limit.handles(Operation.UPDATE, DEPLOYMENTS, "scale"));
    assertFalse(limit.handles(Operation.UPDATE, DEPLOYMENTS, "status"));
    assertFalse(limit.handles(Operation.DELETE, DEPLOYMENTS, ""));
  }
}
