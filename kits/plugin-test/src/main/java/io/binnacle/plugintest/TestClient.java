package io.binnacle.plugintest;

import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.embedded.ControlPlaneException;
import io.binnacle.embedded.HttpCall;
import io.binnacle.embedded.HttpReply;
import io.binnacle.test.ControlPlane;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// Sends requests to a [PluginTestServer] as one user.
///
/// Each request first waits until the controllers are idle, so a read sees their reaction to
/// earlier writes without polling. A path may have a query, such as `?dryRun=All`; watches are not
/// supported. A body is one object in YAML or JSON.
///
/// A rejected request returns its [ApiResponse]. Methods throw `IllegalArgumentException` for a
/// malformed body, and [ControlPlaneException] if the controllers stay busy for 30 seconds.
/// Thread-safe.
public final class TestClient {
  private static final String JSON = "application/json";

  private final Supplier<ControlPlane> current;
  private final Map<String, List<String>> identity;

  TestClient(Supplier<ControlPlane> current, Map<String, List<String>> identity) {
    this.current = current;
    this.identity = identity;
  }

  /// Reads an object or a list, such as `/api/v1/namespaces/default/configmaps/settings`.
  public ApiResponse get(String path) {
    return send("GET", path, JSON, new byte[0]);
  }

  /// Creates an object in a collection, such as `/api/v1/namespaces/default/configmaps`.
  public ApiResponse create(String collectionPath, String object) {
    return send("POST", collectionPath, JSON, toJson(object));
  }

  /// Changes an object or its subresource with a JSON merge patch, such as `spec: {replicas: 3}`.
  public ApiResponse patch(String path, String patch) {
    return send("PATCH", path, "application/merge-patch+json", toJson(patch));
  }

  /// Deletes an object.
  public ApiResponse delete(String path) {
    return send("DELETE", path, JSON, new byte[0]);
  }

  private static byte[] toJson(String yaml) {
    try {
      return YamlReader.parse(yaml).value().toJsonBytes();
    } catch (MalformedException e) {
      throw new IllegalArgumentException("the body is not YAML or JSON: " + e.getMessage(), e);
    }
  }

  private ApiResponse send(String method, String path, String contentType, byte[] body) {
    ControlPlane controlPlane = current.get();
    controlPlane.awaitQuiescence();
    Map<String, List<String>> headers = new HashMap<>(identity);
    headers.put("Content-Type", List.of(contentType));
    try (HttpReply reply =
        controlPlane.send(new HttpCall(method, path, headers, ByteBuffer.wrap(body)))) {
      return ApiResponse.of(reply);
    } catch (IOException e) {
      throw new ControlPlaneException("cannot read the response to " + method + " " + path, e);
    }
  }
}
