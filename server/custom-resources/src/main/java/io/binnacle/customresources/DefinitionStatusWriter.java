package io.binnacle.customresources;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.operation.OperationDispatcher;
import io.binnacle.kernel.operation.OperationRequest;
import io.binnacle.kernel.operation.Verb;
import io.binnacle.kernel.operation.Warnings;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/// Updates the status of CustomResourceDefinitions in the server's own name.
record DefinitionStatusWriter(OperationDispatcher operations) {
  private static final String NO_SUBPATH = "";
  private static final String NO_NAMESPACE = "";
  private static final UserInfo SELF =
      UserInfo.of("system:apiserver", UserInfo.MASTERS, UserInfo.ALL_AUTHENTICATED);

  /// Definitions are large: the response has metadata only.
  private static final Headers HEADERS =
      new Headers(
          Map.of(
              "content-type",
              List.of("application/json"),
              "accept",
              List.of("application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1"),
              "user-agent",
              List.of(RawRequest.SERVER_USER_AGENT)));

  static String uid(ObjectValue definition) {
    return definition.text("metadata", "uid").orElse("");
  }

  /// Updates a definition through `/status`.
  ///
  /// @return the revision of the update; empty if the definition was changed or deleted since it
  ///   was read
  OptionalLong update(ObjectValue definition) {
    try {
      Response response =
          operations.dispatch(
              new OperationRequest(
                  Verb.UPDATE,
                  ServedDefinitions.DEFINITIONS,
                  "status",
                  NO_SUBPATH,
                  NO_NAMESPACE,
                  definition.text("metadata", "name").orElse(""),
                  SELF,
                  Query.none(),
                  HEADERS,
                  // An update through `/status` keeps the stored spec, whatever the body has.
                  () -> JsonWriter.write(definition.without("spec")),
                  Deadline.usual(),
                  new Warnings()));
      return OptionalLong.of(revision(response));
    } catch (ApiException refused) {
      if (refused.status().code() == 404 || refused.status().code() == 409) {
        return OptionalLong.empty();
      }
      throw refused;
    }
  }

  private static long revision(Response response) {
    if (!(response instanceof Response.Content content)) {
      throw new IllegalStateException("an update returns an object");
    }
    return Long.parseLong(
        JsonReader.readStored(content.body().toArray())
            .text("metadata", "resourceVersion")
            .orElseThrow());
  }
}
