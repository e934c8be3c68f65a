package io.binnacle.kernel.trace;

/// A part of the time that a request takes.
public enum Latency {
  AUTHENTICATION("authentication"),
  IMPERSONATION("impersonation"),
  /// The wait for seats.
  QUEUE("apf-queue-wait"),
  AUTHORIZATION("authorization"),
  MUTATING_WEBHOOKS("mutating-webhook"),
  VALIDATING_WEBHOOKS("validating-webhook"),
  /// Calls of the store, and the wait until the watch cache has caught up with it.
  STORE("etcd"),
  /// Decoding what was read from the store.
  DECODING("decode-response-object"),
  /// Converting objects to a Table.
  TABLE("transform-response-object"),
  /// Encoding the response, as far as that happens before it is written.
  ENCODING("serialize-response-object"),
  WRITING("response-write");

  private final String word;

  Latency(String word) {
    this.word = word;
  }

  /// The name in kube-apiserver's audit annotations.
  public String word() {
    return word;
  }
}
