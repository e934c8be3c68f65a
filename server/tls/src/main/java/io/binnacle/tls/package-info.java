/// Certificates, keys and TLS: the cluster's CAs, the certificates that they issue, the files in
/// `DATA/pki`, and TLS contexts for clients, peers and kubelets.
@NullMarked
package io.binnacle.tls;

import org.jspecify.annotations.NullMarked;
