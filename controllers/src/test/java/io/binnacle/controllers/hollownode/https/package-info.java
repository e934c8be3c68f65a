@NullMarked
package io.binnacle.controllers.hollownode.https;

import org.jspecify.annotations.NullMarked;
