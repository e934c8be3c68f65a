/// The parser of kubeconfigs, for the commands, the webhooks and the server's own files.
@NullMarked
package io.binnacle.files.kubeconfig;

import org.jspecify.annotations.NullMarked;
