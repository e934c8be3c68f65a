/// PEM, certificates, keys and certificate signing requests (CSRs) as Go reads them.
///
/// Nothing else in the server may parse these formats. The JDK, Bouncy Castle and Go each accept
/// different text as PEM and decode names differently, so with two parsers a CSR could look
/// harmless to its approver and still be signed for `system:masters`.
@NullMarked
package io.binnacle.x509;

import org.jspecify.annotations.NullMarked;
