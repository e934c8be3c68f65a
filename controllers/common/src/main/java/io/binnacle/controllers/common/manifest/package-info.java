/// Support for controllers that ship API objects as YAML resources.
@NullMarked
package io.binnacle.controllers.common.manifest;

import org.jspecify.annotations.NullMarked;
