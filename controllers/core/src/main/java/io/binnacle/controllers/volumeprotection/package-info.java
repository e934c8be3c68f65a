/// Delays the deletion of claims, volumes and VolumeAttributesClasses while they are in use.
@NullMarked
package io.binnacle.controllers.volumeprotection;

import org.jspecify.annotations.NullMarked;
