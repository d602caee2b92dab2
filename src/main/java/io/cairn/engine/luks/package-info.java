/**
 * Encrypted block devices: LUKS2 by cryptsetup(8) 2.6 and later, with a key that clevis(1) seals on
 * each node (decision 0038). Existing data is never encrypted, and no foreign header is touched.
 */
@NullMarked
package io.cairn.engine.luks;

import org.jspecify.annotations.NullMarked;
