/// Keeps a deposed leader from writing: each commit of a controller has a condition that fails once
/// another server has begun a leadership term.
@NullMarked
package io.binnacle.controllermanager.fence;

import org.jspecify.annotations.NullMarked;
