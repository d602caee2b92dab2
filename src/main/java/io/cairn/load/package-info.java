/** Load tests of a layer, with fio(1) and wrk(1). */
@NullMarked
package io.cairn.load;

import org.jspecify.annotations.NullMarked;
