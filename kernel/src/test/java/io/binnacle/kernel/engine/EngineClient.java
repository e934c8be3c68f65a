package io.binnacle.kernel.engine;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.admission.AdmissionPatchContext;
import io.binnacle.kernel.audit.AuditTrail;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.RequestBody;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.exchange.WatchBody;
import io.binnacle.kernel.operation.OperationDispatcher;
import io.binnacle.kernel.operation.OperationRequest;
import io.binnacle.kernel.operation.Verb;
import io.binnacle.kernel.operation.Warnings;
import io.binnacle.kernel.write.AdmissionControl;
import io.binnacle.kernel.write.PatchOperation;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/// Sends requests to a dispatcher, as the pipeline does.
public abstract class EngineClient {
  public final Warnings warnings = new Warnings();

  protected abstract OperationDispatcher dispatcher();

  /// What came back.
  public record Answer(int code, ObjectValue body) {
    public String text(String... path) {
      return body.text(path).orElse("");
    }
  }

  /// Sends `METHOD /path?query`.
  public Answer send(String request, String body, String contentType) {
    String[] words = request.split(" ", 2);
    try {
      Response response = dispatcher().dispatch(request(words[0], words[1], body, contentType));
      boolean json =
          response instanceof Response.Content content && content.contentType().contains("json");
      return new Answer(
          response.status(), json ? JsonReader.readStored(bytes(response)) : ObjectValue.empty());
    } catch (ApiException failed) {
      return new Answer(failed.status().code(), failed.status().toValue());
    }
  }

  public Answer send(String request) {
    return send(request, "", "");
  }

  public Answer send(String request, String body) {
    return send(request, body, "application/json");
  }

  public Answer patch(String path, String body) {
    return send("PATCH " + path, body, PatchOperation.MERGE_PATCH);
  }

  /// The frames of a watch, as whoever writes them takes them.
  public WatchBody feed(String path) {
    return ((Response.Watch) dispatcher().dispatch(request("GET", path, "", ""))).body();
  }

  /// The frames of a watch, until there are so many.
  public List<ObjectValue> watch(String path, int count) throws InterruptedException {
    Response response = dispatcher().dispatch(request("GET", path, "", ""));
    List<ObjectValue> frames = new ArrayList<>();
    Semaphore told = new Semaphore(0);
    try (WatchBody feed = ((Response.Watch) response).body()) {
      feed.onMore(told::release);
      WatchBody.Next next = WatchBody.Next.LATER;
      while (frames.size() < count && next != WatchBody.Next.END) {
        if (next == WatchBody.Next.LATER && !told.tryAcquire(30, TimeUnit.SECONDS)) {
          throw new AssertionError(path + " told " + frames + " and nothing more");
        }
        WatchBody.Batch batch = feed.take();
        next = batch.next();
        batch.frames().forEach(frame -> frames.add(JsonReader.readStored(frame)));
      }
    }
    return frames;
  }

  private OperationRequest request(String method, String target, String body, String type) {
    int mark = target.indexOf('?');
    Query query = mark < 0 ? Query.none() : Query.parse(target.substring(mark + 1));
    String path = mark < 0 ? target : target.substring(0, mark);
    Headers headers =
        type.isEmpty() ? Headers.none() : new Headers(Map.of("content-type", List.of(type)));
    RequestBody content = () -> body.getBytes(StandardCharsets.UTF_8);
    return resolve(
        new RawRequest(
            method, path, query, headers, content, InetAddress.getLoopbackAddress(), List.of()),
        warnings);
  }

  /// Passes a request to a dispatcher, and returns a failure as a response.
  public static Response handle(RawRequest request, OperationDispatcher dispatcher) {
    try {
      return dispatcher.dispatch(resolve(request));
    } catch (ApiException failed) {
      return new Response.Content(
          failed.status().code(), "application/json", JsonWriter.write(failed.toValue()));
    }
  }

  /// Returns the request that the pipeline would pass to a dispatcher for the user `tester`.
  public static OperationRequest resolve(RawRequest request) {
    return resolve(request, new Warnings());
  }

  private static OperationRequest resolve(RawRequest raw, Warnings warnings) {
    String path = raw.path();
    Query query = raw.query();
    List<String> parts = new ArrayList<>(List.of(path.substring(1).split("/", -1)));
    String group = parts.removeFirst().equals("api") ? "" : parts.removeFirst();
    String version = parts.removeFirst();
    String namespace = "";
    if (parts.size() > 2 && parts.getFirst().equals("namespaces") && !own(parts)) {
      parts.removeFirst();
      namespace = parts.removeFirst();
    }
    String resource = parts.removeFirst();
    String name = parts.isEmpty() ? "" : parts.removeFirst();
    String subresource = parts.isEmpty() ? "" : parts.removeFirst();
    Verb verb =
        switch (raw.method()) {
          case "POST" -> Verb.CREATE;
          case "PUT" -> Verb.UPDATE;
          case "PATCH" -> Verb.PATCH;
          case "OPTIONS" -> Verb.OPTIONS;
          case "TRACE" -> Verb.NONE;
          case "DELETE" -> name.isEmpty() ? Verb.DELETE_COLLECTION : Verb.DELETE;
          default ->
              !name.isEmpty()
                  ? Verb.GET
                  : query.first("watch").isPresent() ? Verb.WATCH : Verb.LIST;
        };
    return new OperationRequest(
        verb,
        new GroupVersionResource(group, version, resource),
        subresource,
        "",
        !namespace.isEmpty(),
        namespace,
        name,
        UserInfo.of("tester"),
        UserInfo.of("tester"),
        query,
        raw.headers(),
        raw.body(),
        Deadline.after(Duration.ofMinutes(1)),
        warnings,
        AuditTrail.NONE,
        raw);
  }

  private static boolean own(List<String> parts) {
    return parts.get(2).equals("finalize") || parts.get(2).equals("status");
  }

  private static byte[] bytes(Response response) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    all.writeBytes(((Response.Content) response).body().toArray());
    return all.size() == 0 ? JsonWriter.write(ObjectValue.empty()) : all.toByteArray();
  }

  /// Admits everything.
  public static class OpenAdmission implements AdmissionControl {
    @Override
    public Optional<ObjectValue> mutate(
        AdmissionRequest request, OperationRequest origin, AdmissionPatchContext patches) {
      return request.object();
    }

    @Override
    public void validate(AdmissionRequest request, OperationRequest origin) {}

    @Override
    public void validateRestored(AdmissionRequest request, OperationRequest origin) {}
  }
}
