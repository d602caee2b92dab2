/** NFS exports, SMB shares and iSCSI targets. Findings: {@code EXPORT-xx}. */
@NullMarked
package io.cairn.engine.export;

import org.jspecify.annotations.NullMarked;
