package io.binnacle.servertests.fuzz;

import static io.binnacle.servertests.fuzz.Parser.same;
import static io.binnacle.servertests.fuzz.Parser.surely;

import com.google.protobuf.ByteString;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.etcd.json.FieldType;
import io.binnacle.etcd.json.GatewaySchema;
import io.binnacle.etcd.json.JsonFrames;
import io.binnacle.etcd.json.JsonRequests;
import io.binnacle.etcd.json.JsonResponses;
import io.binnacle.etcd.message.EtcdException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// The parsers of etcd's JSON gateway.
final class GatewayParsers {
  private static final FieldType.Message TRANSACTION = requestOf("/v3/kv/txn");
  private static final FieldType.Message WATCH = requestOf("/v3/watch");

  private GatewayParsers() {}

  static List<Parser> all() throws MalformedException {
    return List.of(
        Parser.ofDocument("etcd-json", GatewayParsers::transaction),
        Parser.ofText(
            "etcd-host-header",
            text -> Internals.call("etcd.rpc.gateway.BrowserGuard.isLoopback", text)),
        Parser.ofBytes(
            "etcd-json-stream", Parser.seeds("etcd-json-stream"), GatewayParsers::watch));
  }

  private static FieldType.Message requestOf(String path) {
    return GatewaySchema.routes().stream()
        .filter(route -> route.path().equals(path))
        .findAny()
        .orElseThrow()
        .request();
  }

  /// What is accepted can be written as JSON that means the same.
  private static Object transaction(byte[] json) throws EtcdException {
    ByteString protobuf = JsonRequests.toProtobuf(json, TRANSACTION);
    byte[] written = (byte[]) surely(() -> toJson(protobuf));
    return same(written, () -> toJson(JsonRequests.toProtobuf(written, TRANSACTION)));
  }

  private static byte[] toJson(ByteString transaction) throws IOException {
    ByteArrayOutputStream json = new ByteArrayOutputStream();
    JsonResponses.write(transaction, TRANSACTION, json);
    return json.toByteArray();
  }

  /// The requests of a stream do not depend on the pieces in which it arrives.
  private static Object watch(byte[] body) throws EtcdException {
    return same(requests(body, body.length), () -> requests(body, 1));
  }

  private static List<ByteString> requests(byte[] body, int pieceBytes) throws EtcdException {
    JsonFrames frames = new JsonFrames();
    List<ByteString> requests = new ArrayList<>();
    for (int from = 0; from < body.length; from += pieceBytes) {
      frames.append(ByteBuffer.wrap(body, from, pieceBytes));
      boolean ended = from + pieceBytes == body.length;
      for (var json = frames.next(ended); json.isPresent(); json = frames.next(ended)) {
        requests.add(JsonRequests.toProtobuf(json.get(), WATCH));
      }
    }
    return requests;
  }
}
