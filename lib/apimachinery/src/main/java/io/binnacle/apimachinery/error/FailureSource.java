package io.binnacle.apimachinery.error;

/// What has made a request fail, where its `Status` cannot tell and the server's own requests must
/// know. Clients never see it.
public enum FailureSource {
  /// The request has not failed, or the `Status` says enough.
  NONE,

  /// An admission webhook has denied the request, or could not be called.
  WEBHOOK,

  /// A stored object cannot be decrypted.
  ENCRYPTION
}
