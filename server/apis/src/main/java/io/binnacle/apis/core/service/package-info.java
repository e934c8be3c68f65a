/// Services and Endpoints. [ServiceAllocator] chooses cluster IPs and node ports.
@NullMarked
package io.binnacle.apis.core.service;

import org.jspecify.annotations.NullMarked;
