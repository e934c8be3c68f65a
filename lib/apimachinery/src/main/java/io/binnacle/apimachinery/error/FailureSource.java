package io.binnacle.apimachinery.error;

/// What has made a request fail, where its `Status` cannot tell and the server must know. Clients
/// never see it.
public enum FailureSource {
  /// The request has not failed, or the `Status` says enough.
  NONE,

  /// An admission webhook has denied the request, or could not be called.
  WEBHOOK,

  /// A filter before the request's handler has failed, which kube-apiserver reports as plain text.
  FILTER,

  /// A stored object cannot be decrypted.
  ENCRYPTION
}
