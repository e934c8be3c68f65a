/// A plugin for Binnacle.
@NullMarked
package com.example.myplugin;

import org.jspecify.annotations.NullMarked;
