package io.binnacle.httpserver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.RequestBody;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.spi.storage.StorageException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RouterTest {
  private final Router router =
      new Router(
          Route.get("/own/status", _ -> text("status")),
          Route.get("/own/page.css", _ -> text("css")),
          Route.get("/own/folder/", _ -> text("folder")),
          Route.post("/own/members/{name}/lead", call -> text(call.parameter("name"))),
          Route.put("/own/loggers/<name>", call -> text(call.parameter("name"))),
          Route.any("/own/health", call -> text(call.request().method())),
          Route.get(
              "/own/down",
              _ -> {
                throw new StorageException(StorageException.Code.NO_LEADER, "no leader");
              }));

  private static Response text(String text) {
    return new Response.Content(200, "text/plain", text.getBytes(StandardCharsets.UTF_8));
  }

  /// @param path the decoded path, which the pipeline authorizes
  private Optional<String> send(String method, String path) {
    return router
        .answer(RawRequest.loopback(method, path, Query.none(), "text/plain", RequestBody.none()))
        .map(
            response ->
                new String(((Response.Content) response).body().toArray(), StandardCharsets.UTF_8));
  }

  private int errorOf(String method, String path) {
    return catchThrowableOfType(ApiException.class, () -> send(method, path)).status().code();
  }

  @Test
  void routesTheDeclaredPaths() {
    assertThat(send("GET", "/own/status")).contains("status");
    assertThat(send("GET", "/own/page.css")).contains("css");
    assertThat(send("GET", "/own/folder/")).contains("folder");
    assertThat(send("PURGE", "/own/health")).contains("PURGE");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "*",
        "own/status",
        "/own/status/",
        "//own/status",
        "/own//status",
        "/own/./status",
        "/own/x/../status",
        "/own/Status",
        "/own%2Fstatus",
        "/own/%73tatus",
        "/own/!73tatus",
        "/own/status;a=b",
        "/own/status\n",
        "/own/status ",
        "/own\\status",
        "/own/pageXcss",
        "/own/folder",
        "/own/folder//",
        "/own/folder/~",
        "/own/members/a/b/lead",
        "/own/members/lead"
      })
  void noOtherSpellingOfAPathReachesItsRoute(String path) {
    assertThat(send("GET", path)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a", "", "..", "a%2Fb", "%61", "%2B", "%252B", "%", "a+b", "a b", "!61", "~", "*", "a\nb",
        "ä"
      })
  void parametersAreExactlyWhatWasAuthorized(String name) {
    assertThat(send("POST", "/own/members/" + name + "/lead")).contains(name);
    assertThat(send("PUT", "/own/loggers/" + name)).contains(name);
    assertThat(send("PUT", "/own/loggers//" + name + "/")).contains("/" + name + "/");
  }

  @ParameterizedTest
  @ValueSource(strings = {"POST", "HEAD", "OPTIONS", "PURGE", "ANY"})
  void otherMethodsAreNotAllowed(String method) {
    assertThat(errorOf(method, "/own/status")).isEqualTo(405);
  }

  @Test
  void aFailureOfTheStoreBecomesAnApiError() {
    assertThat(errorOf("GET", "/own/down")).isEqualTo(503);
  }
}
