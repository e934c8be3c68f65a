package io.binnacle.server.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.audit.AuditTrail;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.RequestBody;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.operation.OperationRequest;
import io.binnacle.kernel.operation.Verb;
import io.binnacle.kernel.operation.Warnings;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.storage.Deadline;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What a server does while its memory is short.
class MemoryAwareDispatcherTest {
  private static final UserInfo SELF = UserInfo.of("self");
  private static final Response DONE = new Response.Content(200, "", new byte[0]);

  private static Response readBody(OperationRequest request) {
    request.body().withDeadline(Deadline.usual()).read();
    return DONE;
  }

  /// Sends a body whose length differs from its `Content-Length`, as a chunked body can.
  private static Response dispatch(
      String user, Verb verb, String resource, String subresource, int length, boolean isShort) {
    String group = resource.contains(".") ? resource.substring(resource.indexOf('.') + 1) : "";
    String name = resource.contains(".") ? resource.substring(0, resource.indexOf('.')) : resource;
    return new MemoryAwareDispatcher(MemoryAwareDispatcherTest::readBody, () -> isShort, SELF)
        .dispatch(
            new OperationRequest(
                verb,
                new GroupVersionResource(group, "v1", name),
                subresource,
                /* subpath= */ "",
                /* inNamespace= */ true,
                "default",
                "a",
                UserInfo.of(user),
                UserInfo.of(user),
                Query.none(),
                new Headers(Map.of("content-length", List.of("2"))),
                () -> new byte[length],
                Deadline.usual(),
                new Warnings(),
                AuditTrail.NONE,
                RawRequest.loopback("", "", Query.none(), "", RequestBody.none())));
  }

  @ParameterizedTest
  @CsvSource({
    "admin, CREATE, configmaps, '', 100, false",
    "admin, UPDATE, configmaps, '', 100000, false",
    "admin, PATCH, configmaps, '', 100000, false",
    "admin, UPDATE, configmaps, '', 100, true",
    "admin, PATCH, pods, status, 1000, true",
    "admin, CREATE, pods, eviction, 1000, true",
    "admin, CREATE, leases.coordination.k8s.io, '', 300, true",
    "admin, CREATE, subjectaccessreviews.authorization.k8s.io, '', 300, true",
    "admin, DELETE, configmaps, '', 0, true",
    "admin, DELETE_COLLECTION, configmaps, '', 0, true",
    "admin, LIST, configmaps, '', 0, true",
    "self, CREATE, configmaps, '', 100, true",
  })
  void rejectsRequestsThatAddData(
      String user, Verb verb, String resource, String subresource, int length, boolean served) {
    assertThat(dispatch(user, verb, resource, subresource, length, false)).isSameAs(DONE);
    if (served) {
      assertThat(dispatch(user, verb, resource, subresource, length, true)).isSameAs(DONE);
    } else {
      assertThatThrownBy(() -> dispatch(user, verb, resource, subresource, length, true))
          .isInstanceOfSatisfying(
              ApiException.class, e -> assertThat(e.status().code()).isEqualTo(429))
          .hasMessageStartingWith("the server is low on memory");
    }
  }
}
