/// The controller that gives each namespace the certificates by which pods verify the server.
@NullMarked
package io.binnacle.controllers.certificateauthority;

import org.jspecify.annotations.NullMarked;
