# Managed by Cairn. Changes here are overwritten; change the cluster file.
resource r0 {
  net {
    protocol C;
    cram-hmac-alg sha256;
    shared-secret "@CAIRN_SECRET:/var/lib/cairn/secrets/r0@";
    verify-alg sha1;
    timeout 100;
    connect-int 20;
    ping-int 20;
    ping-timeout 50;
    csums-alg sha1;
    after-sb-0pri disconnect;
    after-sb-1pri disconnect;
    after-sb-2pri disconnect;
    max-epoch-size 8000;
    max-buffers 16000;
    sndbuf-size 0;
    tcp-cork no;
  }
  disk {
    on-io-error detach;
    resync-rate 35M;
    c-plan-ahead 20;
    c-max-rate 35M;
    c-min-rate 3584K;
    al-extents 6007;
    c-fill-target 1536K;
  }
  handlers {
    before-resync-target "/bin/sh /usr/local/lib/cairn/resync.sh before thin cairn:c || true";
    after-resync-target "/bin/sh /usr/local/lib/cairn/resync.sh after thin cairn:c || true";
  }
  on n1 {
    device /dev/drbd3 minor 3;
    disk /dev/disk/by-id/virtio-store1;
    meta-disk internal;
    address ipv4 10.0.254.1:7791;
  }
  on n2 {
    device /dev/drbd3 minor 3;
    disk /dev/disk/by-id/virtio-store1;
    meta-disk internal;
    address ipv4 10.0.254.2:7791;
  }
}
